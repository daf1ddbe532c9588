package formbuilder

import (
	"maps"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/catalogue/formprint"
	"motcua/node/dossier/form"
)

// maxDepth bounds groups and tables inside each other, as package form does.
const maxDepth = 4

// finish returns the changed form, or says in words why package form would not take it.
func (c *change) finish() ([]byte, error) {
	for _, step := range []func(){c.checkShape, c.checkLinks, c.checkSigners, c.dropBlocks, c.carryPrint, c.checkWhole} {
		if c.faults == nil && len(c.touched) > 0 {
			step()
		}
	}
	if c.faults != nil {
		return nil, c.faults
	}
	return c.after.Schema(), nil
}

func (c *change) checkShape() {
	all := c.after.below("")
	if len(all) > form.MaxInAll || len(c.after.parts("")) > form.MaxFields {
		c.fault("", "builder.too_many", form.MaxFields, form.MaxInAll)
	}
	for _, id := range all {
		whole := c.after.at(id)
		parent, _ := split(id)
		switch kind := kindOf(whole); {
		case len(propertiesIn(whole)) > form.MaxFields:
			c.fault("", "builder.too_many", form.MaxFields, form.MaxInAll)
		case holds(kind) && strings.Count(id, ".") >= maxDepth:
			c.fault("", "builder.too_deep", maxDepth)
		case kind == kindTable && c.after.table(id) != "":
			c.fault("", "builder.table_in_table", c.after.Label(c.after.table(id)))
		case holds(kind) && whole["x-line"] == nil && c.after.at(parent)["x-line"] != nil:
			c.fault("", "builder.one_line", c.after.Label(parent))
		case whole["x-one"] != nil && c.after.table(id) == "":
			c.fault("", "builder.one_outside", c.after.Label(id))
		}
	}
}

func (c *change) checkLinks() {
	for _, id := range c.before.below("") {
		c.checkKept(id)
	}
	all := c.after.below("")
	for i, id := range all {
		for _, k := range c.after.links(id) {
			if c.after.written(k.to) != nil {
				c.checkLink(k, slices.Index(all, k.to) < i && !under(id, k.to))
			}
		}
	}
}

// checkKept refuses to remove what a part depends on. A namesake further out must not take its place unseen.
func (c *change) checkKept(id string) {
	for _, k := range c.before.links(id) {
		if c.after.written(c.now(id)) != nil && c.after.written(c.now(k.to)) == nil {
			c.fault("", "builder.needed", c.before.Label(id), c.before.Label(k.to), c.l.T("builder.f."+k.role))
		}
	}
}

func (c *change) checkLink(k link, isAbove bool) {
	target, setting := c.after.at(k.to), c.l.T("builder.f."+k.role)
	switch from := c.after.Label(k.from); {
	case !suits(k.role, kindOf(target)):
		c.fault("", "builder.needed_kind", from, c.after.Label(k.to), setting)
	case !isAbove && boundKeys[k.role] == "":
		c.fault("", "builder.needed_above", from, c.after.Label(k.to), setting)
	case k.role == roleSameAs && c.after.common(k.from, k.to) == 0:
		c.fault("", "builder.needed_common", from, c.after.Label(k.to))
	default:
		for _, value := range k.is {
			if !slices.Contains(valuesOf(optionsOf(target)), value) {
				c.fault("", "builder.needed_option", from, c.before.optionLabel(k.to, value), c.after.Label(k.to), setting)
			}
		}
	}
}

func (c *change) checkSigners() {
	for _, signer := range listOf(c.after.root["x-signers"]) {
		id := signerID(objectOf(signer))
		named := objectOf(signer)["name"] != nil
		if id != "" && (c.after.at(id) == nil || named && c.after.kind(id) != kindLine) {
			c.fault("", "builder.needed_signer", c.after.in(textOf(objectOf(signer)["x-label"])), c.before.Label(id))
		}
	}
}

// dropBlocks forgets the blocks that the change has left without use.
func (c *change) dropBlocks() {
	was, is := c.before.blocksInUse(), c.after.blocksInUse()
	blocks := objectOf(c.after.root["$defs"])
	maps.DeleteFunc(blocks, func(name string, _ any) bool { return was[name] && !is[name] })
	set(c.after.root, "$defs", blocks)
}

func (c *change) checkWhole() {
	switch schema := c.after.Schema(); {
	case len(schema) > directory.MaxForm:
		c.fault("", "builder.too_large")
	case formprint.Lint(schema) == nil:
	case form.Lint(schema) != nil:
		c.fault("", "builder.invalid")
	default:
		c.checkPrint()
	}
}
