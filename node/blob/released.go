package blob

import "motcua/node/dossier"

// This file keeps the names of release 0.1 for the programs that use them.

// Deprecated: use [dossier.Attachment].
type Sealed = dossier.Attachment
