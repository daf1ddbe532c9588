package ui

import (
	"strings"
	tree "text/template/parse"

	"motcua/node/base/i18n"
)

// constants writes into templates what is the same on every page of a language: {{lang}}, {{base}}, {{desk}}, and
// messages without arguments. Each would cost two calls by reflection: one for its value, and one to escape that.
type constants struct{ l i18n.Lang }

// escaped are the characters that html/template changes in text and in quoted attributes.
const escaped = "<>&'\"+\x00"

func (c constants) writeInto(list *tree.ListNode) {
	if list == nil {
		return
	}
	for i, n := range list.Nodes {
		switch n := n.(type) {
		case *tree.ActionNode:
			if s := c.valueOf(n.Pipe); s != "" && !strings.ContainsAny(s, escaped) {
				list.Nodes[i] = &tree.TextNode{NodeType: tree.NodeText, Pos: n.Pos, Text: []byte(s)}
			}
		case *tree.IfNode:
			c.writeIntoBranch(n.BranchNode)
		case *tree.WithNode:
			c.writeIntoBranch(n.BranchNode)
		case *tree.RangeNode:
			c.writeIntoBranch(n.BranchNode)
		}
	}
}

func (c constants) writeIntoBranch(b tree.BranchNode) {
	c.writeInto(b.List)
	c.writeInto(b.ElseList)
}

// valueOf is "" for what is no constant, and for a message that is not in the table: that fails when it is shown.
func (c constants) valueOf(p *tree.PipeNode) string {
	if len(p.Decl) > 0 || len(p.Cmds) != 1 {
		return ""
	}
	args := p.Cmds[0].Args
	call, _ := args[0].(*tree.IdentifierNode)
	key, _ := args[len(args)-1].(*tree.StringNode)
	switch {
	case call == nil:
	case len(args) == 1 && call.Ident == "lang":
		return string(c.l)
	case len(args) == 1 && call.Ident == "base":
		return baseOf(c.l)
	case len(args) == 1 && call.Ident == "desk":
		return deskOf(c.l)
	case len(args) == 2 && call.Ident == "t" && key != nil:
		s, _ := c.l.Message(key.Text)
		return s
	}
	return ""
}
