package page

import (
	"motcua/node/dossier"
	"motcua/node/text"
)

// DeliveryFields ask how a result is to be returned. Root is the name of the office that has the dossier.
func DeliveryFields(l text.Lang, root, method, address string, desks []Option) []Field {
	ways := []Option{
		{Value: dossier.AtDesk, Label: l.T("delivery.at", root)},
		{Value: "elsewhere", Label: l.T("delivery.other")},
		{Value: dossier.ByPost, Label: l.T("method.post"), Hint: l.T("delivery.post")},
		{Value: dossier.Electronic, Label: l.T("method.electronic"), Hint: l.T("delivery.electronic")},
	}
	for i := range ways {
		ways[i].Chosen = ways[i].Value == method
	}
	return []Field{
		{Name: "method", Label: l.T("delivery.how"), Kind: RadioField, Options: ways},
		{Name: "desk", Label: l.T("delivery.desk"), Kind: SelectField, Options: desks},
		{
			Name: "address", Label: l.T("delivery.address"), Value: address, MaxBytes: dossier.MaxName,
			Auto: "street-address",
		},
	}
}

// CollectorFields ask for the number of who takes a result, and then for name and right of somebody else.
func CollectorFields(l text.Lang, typed func(name string) string) []Field {
	line := func(name, label string) Field {
		return Field{Name: name, Label: l.T(label), Value: typed(name), MaxBytes: dossier.MaxName, Auto: "off"}
	}
	number, name := line("collector", "delivery.identity"), line("collector_name", "register.name")
	number.Hint, name.Section = l.T("delivery.scan"), l.T("delivery.proxy")
	right := Field{Name: "right", Label: l.T("counter.ground"), Kind: SelectField}
	for _, g := range []string{"authorised", "related", "representing"} {
		right.Options = append(right.Options,
			Option{Value: g, Label: l.T("counter.ground." + g), Chosen: g == typed("right")})
	}
	return []Field{number, name, right, line("proof", "delivery.proof")}
}
