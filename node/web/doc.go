// Package web is the door for browsers: it turns a request into a question or an act in one of the office's rooms, and
// the answer into a page of package page. It holds no rule of any dossier.
//
// # Parts
//
//   - A call is one request: it reads the form, knows the language and who asks, and answers.
//   - A topic (hallPages, draftPages, …) is a small type whose handlers take a call. Its fields are its own state and
//     what it needs of the rooms and of other topics: as a rule, a few methods. No handler sees the whole office.
//   - The gate finds out who asks; the routes put it before every handler that is not for anyone. The framer makes
//     what surrounds a page, and lookup names offices, fields and steps.
//   - What only reads a form or puts a view into words is a plain function.
//
// To add a page, give its topic a handler and routes.go a line. To add a topic, also fill its fields in web.go.
// A topic enters the menu and the first page of the desk through deskMenu.
//
// # Addresses
//
// All pages lie below a language, "/vi" or "/en". Of the portal:
//
//	/  /search  /procedures/CODE  /procedures/CODE/start  …/fit  …/fit/result  /lists/LIST?q=TEXT
//	/life/EVENT  …/plan  …/start
//	/register  /sign-in  /sign-out  /sign-in/{key,national,front}/…  /forgot  …/code/TICKET  …/national
//	/account/{identity,key}  /account/confirm/{phone,email}  /account/passkeys/ID/remove  /tools/open/TICKET
//	/drafts/ID  /drafts/ID/form  …/papers  …/papers/remove  …/check  …/submit  …/drop
//	/drafts/ID/for  …/for/RELATION  …/reuse  /papers  /mandates  /mandates/{give,take,CODE/end}  /for/ACCOUNT
//	/drafts/ID/{carry,file,files/BLOB,papers/piece}  /guest  /open  /open/file
//	/dossiers/bring  /dossiers/CODE/{correct,again,calendar.ics}
//	/submissions/CODE  /submissions/CODE/receipt  …/receipt.pdf
//	/account  /account/profile  …/password  …/login  …/sign-ins  …/history  …/pass  /reset
//	/procedures/CODE/print  /drafts/ID/print  /dossiers/CODE/print
//	/dossiers/CODE/sheets/KIND  /verify/{sheet,keys,pocket,pocket.js}
//	/receipts  /receipts/LOOKUP/{pdf,xml}  /dossiers/CODE/pay  /national/results/CODE/TOKEN
//	/complaints  …/new  /complaints/CODE  …/ACT  …/letters/N  /drafts/ID/delivery  /dossiers/CODE/delivery
//	/rate  /hall  /hall/take  /hall/numbers/NAME  /phone/TOKEN
//	/track  /dossiers  /dossiers/CODE  …/files/BLOB  …/evidence  …/evidence/whole  …/reply  …/withdraw  /verify
//
// Of the desk, for staff with a role in this office:
//
//	/desk  /desk/sign-in  /desk/sign-out  /desk/confirm  /desk/menu
//	/desk/list  /desk/list/{xlsx,many,many/ID}  /desk/next/CHAIN
//	/desk/team  /desk/team/ID/back  /desk/work/CHAIN/{claim,assign,note}
//	/desk/sign-in/national  /desk/identity  /desk/tools  …/open/TICKET  …/remove/ID
//	/desk/mandates  /desk/mandates/VISIT  …/give  …/CODE/end
//	/desk/counter  /desk/counter/copies  /desk/counter/account  /desk/counter/draft  …/ID/BLOB
//	/desk/outbox  /desk/outbox/{retry,stick,PARCEL/keep}  /desk/hand-over
//	/desk/submissions/CODE  …/accept  …/refuse
//	/desk/account  (as at the portal, but for …/login)  …/factors/…  …/recovery  …/codes
//	/desk/account/delegate  …/delegations/ID/end  /desk/reset
//	/desk/keys  /desk/keys/make  /desk/keys/ID/{revoke,mandate,end-mandate}, for its admin and signatories
//	/desk/staff  /desk/staff/ID  …/ACT  …/delegations/ID/end  /desk/staff/reset, for its admin
//	/desk/hand-over/order  /desk/fee-account, for its admin
//	/desk/dossiers/CHAIN  /desk/dossiers/CHAIN/ACT  /desk/files/CHAIN/BLOB  /desk/evidence/CHAIN  …/whole
//	/desk/dossiers/CHAIN/rectify
//	/desk/dossiers/CHAIN/scan  …/scan/PAGE  …/strike/EVENT  /desk/view/CHAIN?file=BLOB  …/BLOB  …/BLOB/whole
//	/desk/dossiers/CHAIN/draft  …/draft/{pdf,source,entry}  …/review  …/review/{tick,back}
//	/desk/entries  /desk/rates
//	/desk/outgoing  …/{pdf,last,settings,issue}  …/issue/CHAIN  …/issue/CHAIN/{pdf,back}
//	/desk/signing  /desk/templates  /desk/templates/file  /desk/colleagues  …/{workbook,letters,roles}
//	/desk/slips/CODE  …/pdf  /desk/letters/CHAIN/KIND?n=N  /desk/sheets/CHAIN/KIND?n=N&paper=80  /desk/print/CHAIN
//	/desk/complaints  …/new  /desk/complaints/CODE  …/ACT  /desk/returns  /desk/returns/CHAIN  …/BLOB
//	/desk/registers  /desk/registers/{book,hand-over,phone,ID}
//	/desk/national  …/names  …/strays/ID  /desk/ministries  …/CODE  /desk/credits  …/NAME
//	/desk/cash  /desk/cash/NAME  …/pdf  /desk/summaries/NAME  …/{xml,xlsx}
//	/desk/receipts  /desk/receipts/setup  /desk/receipts/PAYMENT  …/{pdf,xml,replace}
//	/desk/takings  /desk/takings/table  /desk/figures  /desk/figures/{list,table,offices}
//	/desk/hall  /desk/hall/kiosk  /desk/hall/lines  /desk/opinions  /desk/data  /desk/data/KIND  /desk/clock
//
// For the people of the province, below /desk/province:
//
//	/health  /history  /machines  /export  /drafts/ID  …/{check,drop,add/ACT,file,remove/CODE}
//	/begin/ROLE  /proposals/ID  …/{approve,return}
//	/drafts/ID/procedures/CODE  …/SHEET/ROW  …/question/ID  …/schema  /{drafts,proposals}/ID/try/CODE
//	/drafts/ID/procedures/CODE/{form,about,take,blank,merge}  /forms
//
// Programs ask below /oidc ([motcua/node/openid]) and /front ([motcua/node/front]).
//
// Below the address of a result's file, /proof is that file with its slim proof.
//
// # What is promised
//
//   - A GET changes nothing but the record of who looked; codes that are shown once are forgotten with it, and a
//     sheet is kept as it was first shown. News of a dossier counts as seen once its holder has opened it.
//     The return from the national identity or the province's address signs in
//     the browser that set out for it.
//   - A POST that changes something answers with a redirect; one that finds a fault shows the page again with the
//     values typed.
//   - Every POST form bears a token, so that sending it again has no second effect.
//   - A form that comes after its session has ended is kept with its files, for the account that opened it alone,
//     and is shown again after the sign-in ([motcua/node/unsent]).
//   - A download goes on where it broke off: a paper at any time; evidence, a whole dossier or a table within an hour.
//     A bundle for a stick begins anew.
//   - A request from another site changes nothing; no page takes anything from elsewhere, and none runs a script but
//     those that ask a security key and those of counter, papers and waiting hall, which run this server's own.
//   - Every body is bounded before it is read. Nothing about a person is logged.
package web
