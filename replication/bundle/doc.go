// Package bundle handles offline transfer: it puts parcels, receipts and the newest edition into one file. People
// carry it on a USB stick where there is no line.
//
// The parcels are sealed and signed as on the network. Whoever finds the stick learns who wrote to whom, when and how
// much, but no content. The file needs no checksum, because each part has a signature or a signed hash.
//
// # The format
//
// A line "MOTCUA BUNDLE 1\n", then sections: one byte of kind, four bytes of length (big endian), that many bytes.
//
//	1  index: from, to whom, when, how many parts; wire encoding of [Index]. First, once.
//	2  edition: its bytes. At most once.
//	3  receipt: wire encoding of a record.
//	4  parcel: wire encoding of a record. Its chunks follow.
//	5  chunk: ciphertext of the parcel before it, in order.
//	6  end: empty. A file without it was cut off.
//	9  roster: wire encoding of a record, see [Contents.SealRoster]. It is last before the end, so release 0.6 takes
//	   all else, and then asks for its upgrade.
//
// An appendix with [Files] may follow, which has an end of its own. Release 0.3 does not read past the first end.
//
//	32  held: the digests of the files that the writer has, joined.
//	33  file: its bytes.
//
// A reader that meets another version or kind stops and says so. What came whole before a fault is kept.
package bundle
