package env

import (
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/terms"
)

// CheckDelivery returns a [dossier.Rule] unless the terms of a dossier allow a way of delivery.
func (r *Routes) CheckDelivery(root dossier.State, way dossier.Delivery) error {
	way = way.At(root.Office)
	if way == (dossier.Delivery{}) {
		return nil
	}

	p := directory.Procedure{Code: root.Procedure, Version: root.ProcVersion}
	return r.Terms(p, terms.Recorded(root)).Delivery.Check(way)
}

// DeliveryOf is [dossier.DeliveryOf], but a wish that the terms do not allow counts as the office's own desk.
func (r *Routes) DeliveryOf(root dossier.State) dossier.Delivery {
	wish := dossier.DeliveryOf(root)
	if r.CheckDelivery(root, wish) != nil {
		return dossier.Delivery{Method: dossier.AtDesk}
	}
	return wish
}

// NeedsCard tells whether the result of a dossier is given only at a desk, against the identity card.
func (r *Routes) NeedsCard(root dossier.State) bool {
	if root.Submission.CheckedBy() != dossier.Nobody {
		return false
	}

	p := directory.Procedure{Code: root.Procedure, Version: root.ProcVersion}
	return r.Terms(p, terms.Recorded(root)).Delivery.AgainstCard
}
