// Package scan processes scanned images: PDF, JPEG, PNG, and TIFF with any number of pages. It counts and draws pages,
// names those that are blank, blurred or too small, and binds pages into one PDF. It is pure.
//
// Files come from strangers. The memory that a picture needs is worked out from its header, and one that needs more
// than 192 MiB or has more than 100 million pixels is refused before it is decoded. A [Budget] bounds a whole job.
// [Budget.Judge] tells whether anybody can open a file.
//
// It is no PDF renderer. It draws a PDF page that is one picture, as scanners make them, with or without hidden text.
// Any other page is counted and bound as it is, but drawing it gives [ErrNotPicture], and checking it gives
// [Unchecked]. The pages of a PDF that is encrypted, or too odd to be read here, are not bound: such a file is kept
// whole.
//
// The checks of page quality are tuned to generated pages. No real scanner or phone has been tried.
package scan
