// Package cloudevent defines the event format for programs: CloudEvents 1.0 in JSON, with a proof. It is pure.
//
// # The proof
//
// The sending office signs the JSON of the event as a [motcua/crypto/signed.Record], with the key that signs its
// chains. The signed bytes travel in the event, so a broker may encode the rest anew. The directory's edition says
// whose key it is, and the province's fingerprint vouches for the edition. A receiver needs that fingerprint from
// elsewhere, and nothing more. Each event names the number before it, so nobody can drop one unnoticed.
//
// # Limits
//
// It does not carry the chain's own record, which holds the keys of the papers and all personal data. An event's id is
// the digest of that record, so the dossier's evidence confirms it. The proof encrypts nothing: use TLS for that.
package cloudevent
