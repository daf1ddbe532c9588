package signed

import "crypto/ecdh"

// ECDH returns the P-256 half for key agreement. It is for sealing to a holder of whom only the signing key is known,
// which is true of a province's recovery key alone. All others have a key of package encrypt.
func (k *PublicKey) ECDH() (*ecdh.PublicKey, error) { return k.classic.ECDH() }

// ECDH returns the secret of [PublicKey.ECDH].
func (k *Key) ECDH() (*ecdh.PrivateKey, error) { return k.classic.ECDH() }
