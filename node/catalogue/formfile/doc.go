// Package formfile is the catalogue's files on a node: the prescribed forms that people download, and the Word files
// that answers and results are printed into.
//
// A file is named by its digest and never changes. The directory stores it for ever. An edition only names it: by a
// member "file" in a form or an annex. A node fetches the named files that it lacks, from a server or from a bundle,
// and keeps them in a [Folder]. They are public, so they are neither encrypted nor in the office's backup.
//
//   - A service reads one with formfile.Of(here.Store).ScreenedBy(here.Blobs).Read(id),
//     and expects [ErrNotHere].
//   - The console uses StoreFile, ReadFile and Draft.Attach of package console.
//   - A test uses Province.PublishFile of package officetest, or [Folder.Put].
//
// Ten annexes say which file belongs to which required document: see [Attachment].
package formfile
