package atrest

import (
	"bytes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"os"

	"golang.org/x/crypto/chacha20poly1305"

	"motcua/crypto/encrypt"
	"motcua/directory/input"
	"motcua/replication/storage/disk"
)

// Key is the data key of one server. Each use has a key of its own that is derived from it.
type Key encrypt.Key

// NewKey makes a random key.
func NewKey() Key { return Key(encrypt.NewKey()) }

// maxKeyFile bounds what is read of a key's file, in bytes.
const maxKeyFile = 1 << 10

// ReadKey reads a file that holds a key as 64 hexadecimal digits. White space and a byte order mark are ignored.
func ReadKey(path string) (Key, error) {
	f, err := os.Open(path)
	if err != nil {
		return Key{}, err
	}
	defer f.Close()
	text, err := io.ReadAll(io.LimitReader(f, maxKeyFile))
	if err != nil {
		return Key{}, err
	}
	digits := bytes.Join(bytes.Fields(input.Decode(text)), nil)
	b, err := hex.AppendDecode(nil, digits)
	if err != nil || len(b) != encrypt.KeySize {
		return Key{}, fmt.Errorf("%s holds no key: want 64 digits 0-9 a-f, as openssl rand -hex 32 prints them", path)
	}
	return Key(b), nil
}

// Save writes the key durably into a file that only its owner reads.
func (k Key) Save(path string) error { return disk.WriteFile(path, fmt.Appendf(nil, "%x\n", k[:])) }

func (k Key) derive(use string, salt []byte) []byte {
	b, err := hkdf.Key(sha256.New, k[:], salt, "motcua directory v1\n"+use, encrypt.KeySize)
	if err != nil {
		panic(err) // only for sizes that these are not
	}
	return b
}

// Tables is the key that Badger is given.
func (k Key) Tables() []byte { return k.derive("tables", nil) }

// Entries seals the entries of a log with XChaCha20-Poly1305. Nonces are random: a place in the log may be written
// more than once.
type Entries struct{ aead cipher.AEAD }

// Entries returns what seals this server's log.
func (k Key) Entries() Entries {
	aead, err := chacha20poly1305.NewX(k.derive("log", nil))
	if err != nil {
		panic(err) // only for a key of another size
	}
	return Entries{aead}
}

// Seal encrypts an entry, which opens only with the same head.
func (e Entries) Seal(head, plain []byte) []byte {
	n := e.aead.NonceSize()
	nonce := make([]byte, n, n+len(plain)+e.aead.Overhead())
	rand.Read(nonce)
	return e.aead.Seal(nonce, nonce, plain, head)
}

// Open decrypts an entry. The error is encrypt.ErrOpen.
func (e Entries) Open(head, sealed []byte) ([]byte, error) {
	n := e.aead.NonceSize()
	if len(sealed) < n {
		return nil, encrypt.ErrOpen
	}
	plain, err := e.aead.Open(nil, sealed[:n], sealed[n:], head)
	if err != nil {
		return nil, encrypt.ErrOpen
	}
	return plain, nil
}

// A file is a random salt, from which its key is derived, and the chunks of package encrypt. Sizes are in bytes.
const (
	saltSize  = 32
	chunkSize = 64 << 10
)

func (k Key) fileCipher(salt []byte) *encrypt.Cipher {
	return encrypt.NewCipher(encrypt.Key(k.derive("file", salt)))
}

// Encrypt begins an encrypted file in w. Close ends it and leaves w open.
func (k Key) Encrypt(w io.Writer) (io.WriteCloser, error) {
	salt := make([]byte, saltSize)
	rand.Read(salt)
	if _, err := w.Write(salt); err != nil {
		return nil, err
	}
	return k.fileCipher(salt).Encrypter(w, chunkSize), nil
}

// Decrypt reads what Encrypt wrote. Reading fails with encrypt.ErrOpen where the file was altered or cut.
func (k Key) Decrypt(r io.Reader) (io.Reader, error) {
	salt := make([]byte, saltSize)
	if _, err := io.ReadFull(r, salt); err != nil {
		return nil, fmt.Errorf("read an encrypted file: %w", err)
	}
	return k.fileCipher(salt).Decrypter(r, chunkSize), nil
}

// encryptedSize is the size of the file that Encrypt makes of so many bytes.
func encryptedSize(plain int64) int64 {
	return saltSize + plain + encrypt.Overhead*max(1, (plain+chunkSize-1)/chunkSize)
}
