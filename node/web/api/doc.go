// Package api is the REST API: JSON over HTTP below /api/v1. It holds no business rule. An API key
// ([motcua/node/account/apikey]) stands for an account, and each operation calls the same use cases as the desk's
// pages.
//
// # Adding an operation
//
// Write a handler func(*call, In) (Out, error) and pass it to add. The fields of In are tagged path, query or header,
// or are named Body. From these types come the route, the checks of the input and the OpenAPI document
// ([motcua/node/web/api/schema]). Then renew the document that integrators read:
//
//	MOTCUA_GOLDEN=new go test ./node/web/api -run Document
//
// # What it promises
//
//   - Everything works offline.
//   - Every failure is application/problem+json (RFC 9457) with a code that never changes.
//   - Every POST with JSON carries an Idempotency-Key. A repeat has no second effect and gets the same bytes, also
//     after a restart. The same key with another request is refused.
//   - Every body is bounded before it is read. Nothing about a person is logged.
//   - Within v1, operations, members and values are added, never changed or removed.
package api
