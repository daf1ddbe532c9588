// Package signing handles digital signing with an office's certified keys, which the signing program holds
// ([motcua/node/signer]).
//
// Each use is recorded before the key is asked: a [Use], signed by the node and entered in its witnessed log. So no
// signature that a node has asked for lacks its record. A use that fails gets a second record that says why.
package signing
