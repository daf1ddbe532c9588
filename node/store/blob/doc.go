// Package blob is the file store for attachments. Each file is encrypted under its own data key, and named by the
// digest of its ciphertext.
//
// # What it promises
//
//   - When Put or PutSealed returns nil, the file is on disk, whole. Otherwise at most a temporary file is left, which
//     the next Open removes.
//   - A file is written once and never changed. Putting the same ciphertext again has no effect.
//   - Raw and Open read a file through before they yield its first byte, so nobody gets a damaged one. A damaged file
//     is set aside, and can be put again.
//   - What Open yields has been authenticated, chunk by chunk.
//   - [Store.PutPaper] takes no file that [Judge] refuses.
//   - [Store.IsUnsigned] is never true of a file that holds [pdf.SignatureMark].
//   - Nobody reads a file without its key, which this package does not keep.
//
// # Limits
//
// It does not know who needs a file: [Store.Sweep] asks. Nor does it know malware: see [Store.ScreenBy].
//
// # Files
//
// Plain bytes are cut into chunks of 64 KiB, and package encrypt encrypts them one after another. The file is the
// ciphertext of these chunks, joined. A [Shelf] holds the files: a folder here, or an object store where one machine
// is too small.
//
// A [Folder] keeps
//
//	ab/cd/NAME        a file of more than one chunk, or one whose name begins like that of a packed one
//	packs/N           many files of one chunk, with a head before each; written to by the process that made it
//	packs/N.index     what is in a pack; without it a start reads the pack
//	damaged/NAME      a damaged file, until a whole one is there
//	temp/*            files being written
//
// A pack names its format in a title; one without a title is of format 1. A later format is refused and left
// untouched.
package blob
