package web

import "motcua/node/web/site"

type (
	// Node is what the pages need of the node beside its office. Every field but Jobs must be set.
	Node = site.Node
	// Edition is what the directory's tables say of themselves and of the whole province.
	Edition = site.Edition
)
