package blob

import (
	"io"

	"motcua/crypto/digest"
)

// Upload is a file as it comes from a person. Nothing in it has been checked.
type Upload struct {
	Name string
	Body io.Reader // nil while it waits with a form that was not sent
	// Field says where it was chosen, on a form that takes several: the control, or the slot of the paper.
	Field string
	// Kept is the sealed file in which it waits for its form to be sent again, zero for none.
	Kept digest.Digest
}
