package entered

import (
	"context"
	"errors"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/module"
	"motcua/node/store/peer"
	"motcua/node/store/procedures"
	"motcua/replication/job"
)

const versionTopic = "local/version"

// KeptModule declares how offices get the published versions of their dossiers, where intake has not kept them.
func (m *Memory) KeptModule() module.Module {
	jobs := func() []job.Job {
		if m.Kept == nil {
			return nil
		}
		return []job.Job{{Name: "versions/fetch", Do: m.fetchWished, Wake: m.Kept.Wished.Sent}}
	}
	return module.Module{Name: "versions", Jobs: jobs, Questions: peer.Topics{versionTopic: peer.Serving(m.version)}}
}

// version tells any office a version: it is published, and names nobody. It is zero if this node lacks it too.
func (m *Memory) version(_ context.Context, _ string, w procedures.Wish) (none directory.Procedure, _ error) {
	if p, ok := m.Catalogue.Procedure(w.Code, w.Version); ok {
		return p, nil
	}
	return none, nil
}

func (m *Memory) fetchWished(ctx context.Context) (err error) {
	for len(m.Kept.Wishes) > 0 {
		err = errors.Join(err, m.fetch(ctx, <-m.Kept.Wishes))
	}
	return err
}

// fetch passes over an office that does not answer: whoever needs the version wishes for it again.
func (m *Memory) fetch(ctx context.Context, w procedures.Wish) error {
	for _, office := range w.From {
		if _, has := m.Kept.Procedure(w.Code, w.Version); has || office == string(m.Code) {
			continue
		}

		p, err := peer.Call[directory.Procedure](ctx, m.Asker, office, versionTopic, w)
		isWished := p.Code == w.Code && p.Version == w.Version
		if err == nil && isWished && p.Validate() == nil {
			return m.Store.Update(ctx, func(t *store.Tx) error { return procedures.KeepPublished(t, &p) })
		}
	}
	return nil
}
