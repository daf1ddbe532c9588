// Package result issues signed results, and verifies signed files.
//
//   - [Issuer] lays a result out and has it signed: first by the official, then by the office (Decree 30/2020).
//   - [Recalls] knows which results were corrected or recalled, here and at other offices, and as of when.
//   - [Checker] checks the signatures of the papers in a dossier, and of a file that anybody brings.
//
// The acts that put a result on its chain are in package office; the proof of one result is made by package proof.
package result
