// Package result issues signed results, and verifies signed files.
//
//   - [Issuer] lays a result out and has it signed: first by the official, then by the office (Decree 30/2020).
//   - [Recalls] knows which results were corrected or recalled, here and at other offices, and as of when.
//   - [Checker] checks the signatures of the papers in a dossier, and of a file that anybody brings.
//
// The acts that put a result on its chain are in package office; the proof of one result is made by package proof.
//
// The issuing node adds its signed statement that the certificates belong to its official and its office. A file that
// claims to come from an office of the province and lacks the statement is doubtful. So is a result without a time
// stamp whose node's key was revoked, and one that bears the picture of a later signature. On other documents such a
// picture raises doubt only if it is from another organisation and lies over text or a scan.
//
// A node asks the issuing office for recalls at each check, and all offices every six hours. A key file and the
// offline checker miss a recall by that office's successor.
//
// # Packages
//
// Begin with approval.
//
//   - approval, handsign: from the specialist's draft to the signature, digital or by pen.
//   - outgoing, registry: numbers of outgoing documents, and entries in ministries' registers.
//   - printing: slips, letters and registers.
//   - delivery: return at a desk, by post or electronically.
//   - certification: certified copies, signatures and contracts; their books; stop notices on land.
//   - proof: exports the evidence of a dossier.
package result
