package centrecopy

import (
	"context"
	"io"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/cache"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/overview"
	"motcua/node/payment"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/peer"
	"motcua/replication"
	"motcua/replication/job"
)

// Service is one office's part: as a dossier's office, and perhaps as the centre.
type Service struct {
	*peer.Asker
	Ledger *ledger.Ledger
	Looks  *ledger.Looks
	Till   *payment.Service
	Portal interface {
		OwnSheet(store.Row) (overview.Overview, error)
		OpenOwn(context.Context, digest.Digest, []dossier.Attachment, digest.Digest) (peer.File, io.ReadCloser, error)
	}
	Press interface {
		Serve(context.Context, digest.Digest, peer.Printed) (peer.File, io.ReadCloser, error)
	}
	Words        func(context.Context, digest.Digest, letter.Which) (sheet layout.Sheet, fileName string, err error)
	Centre       func() directory.OfficeCode
	NationalCode func(submission string) string
	WakeCourier  func(replication.Name)

	updating cache.Map[string, bool] // the offices whose copies are being updated
}

const (
	topicUpdate   = "copy/update"
	topicChanges  = "copy/changes"
	topicSnapshot = "copy/snapshot"
	topicLetter   = "copy/letter"
	topicReply    = "copy/reply"
)

// The tables of the centre. Names are joined by slashes.
const (
	copies    store.Book[entry]         = "centrecopy/copies"   // by office and chain
	letters   store.Book[words]         = "centrecopy/letters"  // see letterName
	byAccount store.Book[[]string]      = "centrecopy/accounts" // a dossier's codes, by account, chain and office
	byCode    store.Book[bool]          = "centrecopy/codes"    // of guests: by either code, chain and office
	accesses  store.Book[overview.Look] = "centrecopy/accesses" // not yet reported; see accessName
	cursors   store.Book[cursor]        = "centrecopy/cursors"  // by office
	changing  store.Book[bool]          = "centrecopy/changing" // see entry.mayChange; named as the copies
	byLastDay store.Book[string]        = "centrecopy/expiries" // a copy's name, by its last day, chain and office
)

// Module declares the service.
func (s *Service) Module() module.Module {
	search := lifecycle.Rows("centre_copy", lifecycle.Book(copies), recordsOf).Indexed(findRecords)
	search.Sight = lifecycle.NoStaff

	return module.Module{
		Name: "centrecopy",
		Jobs: func() []job.Job {
			return []job.Job{s.callJob(), {Name: "copies/expire", Do: s.Expire, Delay: time.Hour, Every: day}}
		},
		Questions: peer.Topics{
			topicUpdate:   peer.Serving(s.serveUpdate),
			topicChanges:  peer.Serving(s.serveChanges),
			topicSnapshot: peer.Serving(s.serveSnapshot),
			topicLetter:   peer.Serving(s.serveLetter),
			topicReply:    peer.Serving(s.serveReply),
		},
		Tables: []lifecycle.Table{lifecycle.Cache(lifecycle.Book(cursors)), {
			Place: lifecycle.Book(copies),
			Parts: []store.Place{lifecycle.Book(letters), lifecycle.Book(accesses)},
			Indexes: []lifecycle.Index{
				lifecycle.IndexOf(copies, indexCopy,
					lifecycle.Book(byAccount), lifecycle.Book(byCode), lifecycle.Book(changing), lifecycle.Book(byLastDay)),
			},
			Title: directory.Text{VI: "Bản lưu tại Trung tâm cho người nộp", EN: "The centre's copies for applicants"},
			Owner: lifecycle.AnyDossier(lifecycle.BySegment(1)),
			Persons: lifecycle.Public(directory.Text{
				VI: "họ tên, số định danh, địa chỉ, tiến độ, nội dung cần bổ sung, phiếu, phí và kết quả",
				EN: "name, identity number, address, progress, what is to be supplemented, letters, fees and results",
			}, search),
			Kept: lifecycle.Expiring(directory.Text{
				VI: "90 ngày từ thay đổi cuối của hồ sơ đã kết thúc; một năm nếu chưa kết thúc",
				EN: "90 days after an ended dossier's last change; a year after an open one's",
			}),
			Merger: lifecycle.NotNeeded,
			Loss:   lifecycle.Rebuilt,
		}},
	}
}

func recordsOf(_ *store.Tx, e entry) ([]lifecycle.Record, error) {
	who := e.Snapshot.Sheet.Applicant
	return []lifecycle.Record{{
		At: e.Snapshot.Changed, Code: e.Snapshot.Sheet.Code, Persons: []dossier.Applicant{who},
		Readers: lifecycle.Readers{Account: who.Account},
	}}, nil
}

func findRecords(t *store.Tx, who lifecycle.Subject) (all []lifecycle.Record, _ error) {
	entries, err := entriesOf(t, who.Accounts, func(string, []string) bool { return true })
	for _, e := range entries {
		records, _ := recordsOf(t, e)
		all = append(all, records...)
	}
	return all, err
}
