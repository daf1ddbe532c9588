package page

import tree "text/template/parse"

// PlainTemplates are the templates as they are written, without constants.
func PlainTemplates() *Set { return newSet(func(constants, *tree.ListNode) {}) }
