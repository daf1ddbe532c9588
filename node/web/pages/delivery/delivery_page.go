package delivery

import (
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// DeliveryFields ask how a result is to be returned. Root is the name of the office that has the dossier.
func DeliveryFields(l i18n.Lang, root, method, address string, desks []ui.Option) []ui.Field {
	ways := []ui.Option{
		{Value: dossier.AtDesk, Label: l.T("delivery.at", root)},
		{Value: "elsewhere", Label: l.T("delivery.other")},
		{Value: dossier.ByPost, Label: l.T("method.post"), Hint: l.T("delivery.post")},
		{Value: dossier.Electronic, Label: l.T("method.electronic"), Hint: l.T("delivery.electronic")},
	}
	return []ui.Field{
		{Name: "method", Label: l.T("delivery.how"), Kind: ui.RadioField, Options: ui.Choose(ways, method)},
		{Name: "desk", Label: l.T("delivery.desk"), Kind: ui.SelectField, Options: desks},
		{
			Name: "address", Label: l.T("delivery.address"), Value: address, MaxBytes: dossier.MaxName,
			Auto: "street-address",
		},
	}
}

// CollectorFields ask for the number of who takes a result, and then for name and right of somebody else.
func CollectorFields(l i18n.Lang, typed func(name string) string) []ui.Field {
	line := func(name, label string) ui.Field {
		return ui.Field{Name: name, Label: l.T(label), Value: typed(name), MaxBytes: dossier.MaxName, Auto: "off"}
	}
	number, name := line("collector", "delivery.identity"), line("collector_name", "register.name")
	number.Hint, name.Section = l.T("delivery.scan"), l.T("delivery.proxy")
	grounds := ui.Choose(site.Choices(l, "counter.ground.", "authorised", "related", "representing"), typed("right"))
	right := ui.Field{Name: "right", Label: l.T("counter.ground"), Kind: ui.SelectField, Options: grounds}
	return []ui.Field{number, name, right, line("proof", "delivery.proof")}
}
