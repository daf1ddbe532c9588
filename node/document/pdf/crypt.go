package pdf

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/md5"
	"crypto/rc4"
	"crypto/sha256"
	"crypto/sha512"
	"encoding/binary"
	"slices"
)

// The standard security handler (ISO 32000-2, 7.6.4), for the empty password alone: that is the one that viewers try
// without asking. The numbers of algorithms are those of that standard.

// crypt decrypts the streams of a file.
type crypt struct {
	key    []byte
	method Name // V2 is RC4; AESV2 has 128 bits and AESV3 256; any other leaves streams as they are
}

// emptyPassword is the empty password with its padding.
const emptyPassword = "\x28\xbf\x4e\x5e\x4e\x75\x8a\x41\x64\x00\x4e\x56\xff\xfa\x01\x08" +
	"\x2e\x2e\x00\xb6\xd0\x68\x3e\x80\x2f\x0c\xa9\xfe\x64\x53\x69\x7a"

// unlock finds the key of an encrypted file. It fails with ErrLocked, or with ErrMalformed where it cannot tell.
func (f *File) unlock() (*crypt, error) {
	d := f.Dict(f.Trailer["Encrypt"])
	revision, c := f.Int(d["R"]), &crypt{method: "V2"}
	if f.Int(d["V"]) >= 4 {
		c.method = f.Name(f.Dict(f.Dict(d["CF"])[f.Name(d["StmF"])])["CFM"])
	}
	switch handler := f.Name(d["Filter"]); {
	case handler != "" && handler != "Standard": // it takes a certificate, or a program of its maker
		return nil, ErrLocked
	case revision < 2 || revision > 6 || len(f.Str(d["U"])) < 16:
		return nil, ErrMalformed
	case c.method == "" || c.method == "None": // only its attachments are encrypted
		return c, nil
	case revision >= 5:
		c.key = modernKey(revision, []byte(f.Str(d["U"])), []byte(f.Str(d["UE"])))
	default:
		c.key = f.oldKey(d, revision)
	}
	if c.key == nil {
		return nil, ErrLocked
	}
	return c, nil
}

// oldKey is the key of revisions 2 to 4 (algorithm 2), nil where the file has a password.
func (f *File) oldKey(d Dict, revision int) []byte {
	var id String
	if ids := f.Array(f.Trailer["ID"]); len(ids) > 0 {
		id = f.Str(ids[0])
	}
	owner := f.Str(d["O"])
	seed := append([]byte(emptyPassword), owner[:min(len(owner), 32)]...)
	seed = append(binary.LittleEndian.AppendUint32(seed, uint32(int64(f.Number(d["P"])))), id...)
	if revision == 4 && f.Resolve(d["EncryptMetadata"]) == false {
		seed = append(seed, 0xff, 0xff, 0xff, 0xff)
	}
	for size := md5.Size; size >= 5; size-- { // writers state the length in bits, in bytes, or wrongly
		sum := md5.Sum(seed)
		for i := 0; i < 50 && revision >= 3; i++ {
			sum = md5.Sum(sum[:size])
		}
		if bytes.HasPrefix([]byte(f.Str(d["U"])), userEntry(sum[:size], revision, id)) {
			return sum[:size]
		}
	}
	return nil
}

// userEntry is how the entry U begins if a key is right (algorithms 4 and 5).
func userEntry(key []byte, revision int, id String) []byte {
	if revision == 2 {
		return withRC4(key, []byte(emptyPassword[:16]))
	}
	sum := md5.Sum([]byte(emptyPassword + id))
	out := sum[:]
	for round := range byte(20) {
		varied := slices.Clone(key)
		for i := range varied {
			varied[i] ^= round
		}
		out = withRC4(varied, out)
	}
	return out
}

func withRC4(key, b []byte) []byte {
	c, _ := rc4.NewCipher(key) // keys have 5 to 32 bytes here
	out := make([]byte, len(b))
	c.XORKeyStream(out, b)
	return out
}

// modernKey is the key of revisions 5 and 6 (algorithm 2.A), nil where the file has a password.
func modernKey(revision int, user, wrapped []byte) []byte {
	if len(user) < 48 || len(wrapped) < 32 || !bytes.Equal(hardened(revision, user[32:40]), user[:32]) {
		return nil
	}
	return withAES(hardened(revision, user[40:48]), make([]byte, aes.BlockSize), wrapped[:32])
}

// hardened hashes the empty password with a salt (algorithm 2.B).
func hardened(revision int, salt []byte) []byte {
	first := sha256.Sum256(salt)
	k := first[:]
	for round := 1; revision == 6; round++ {
		e := bytes.Repeat(k, 64)
		block, _ := aes.NewCipher(k[:16])
		cipher.NewCBCEncrypter(block, k[16:32]).CryptBlocks(e, e)
		choice := 0
		for _, b := range e[:16] {
			choice += int(b)
		}
		h := sha256.New()
		switch choice % 3 {
		case 1:
			h = sha512.New384()
		case 2:
			h = sha512.New()
		}
		h.Write(e)
		k = h.Sum(nil)
		if round >= 64 && int(e[len(e)-1]) <= round-32 {
			break
		}
	}
	return k[:32]
}

// withAES decrypts the whole blocks of b. It returns nil for a key of the wrong length.
func withAES(key, iv, b []byte) []byte {
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil
	}
	out := make([]byte, len(b)-len(b)%aes.BlockSize)
	cipher.NewCBCDecrypter(block, iv).CryptBlocks(out, b[:len(out)])
	return out
}

// decrypt returns the bytes of the stream that is an object (algorithms 1 and 1.A).
func (c *crypt) decrypt(ref Ref, raw []byte) []byte {
	n, g := ref.Number, ref.Generation
	seed := append(slices.Clone(c.key), byte(n), byte(n>>8), byte(n>>16), byte(g), byte(g>>8))
	own := func(seed []byte) []byte {
		sum := md5.Sum(seed)
		return sum[:min(len(c.key)+5, md5.Size)]
	}
	key := c.key
	switch c.method {
	case "V2":
		return withRC4(own(seed), raw)
	case "AESV2":
		key = own(append(seed, "sAlT"...))
	case "AESV3":
	default:
		return raw
	}
	if len(raw) < 2*aes.BlockSize {
		return nil
	}
	out := withAES(key, raw[:aes.BlockSize], raw[aes.BlockSize:])
	if len(out) == 0 || out[len(out)-1] > aes.BlockSize { // the last byte counts the padding
		return out
	}
	return out[:len(out)-int(out[len(out)-1])]
}

// decrypted is an object with the bytes of its stream in plain. Strings stay encrypted.
func (f *File) decrypted(ref Ref, o Object) (Object, error) {
	s, ok := o.(Stream)
	if !ok || f.crypt == nil {
		return o, nil
	}
	if err := f.spend(len(s.Raw)); err != nil {
		return nil, err
	}
	return Stream{s.Dict, f.crypt.decrypt(ref, s.Raw)}, nil
}
