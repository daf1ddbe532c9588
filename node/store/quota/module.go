package quota

import (
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares the charges. They know a payer by a hash alone, and end with what they count.
func Module() module.Module {
	return module.Module{Name: "quota", Tables: []lifecycle.Table{
		lifecycle.Cache(lifecycle.Book(book)),
	}}
}
