package plots

import (
	"context"

	"motcua/crypto/record"
	"motcua/directory"
)

const PageTopic = pageTopic

// AnnounceEnd tells an office that a pointer has ended, in the name of any office and under this one's signature.
func (r *Register) AnnounceEnd(ctx context.Context, to, as directory.OfficeCode, name string) (err error) {
	p := pointer{Office: as, At: r.Now().UnixMilli(), End: &end{Of: name}}
	if p.End.Proof, err = record.SignOne(r.Key(), endLabel, p.statement()); err != nil {
		return err
	}
	_, err = ask[struct{}](ctx, source{r, to, false}, announceTopic, p)
	return err
}
