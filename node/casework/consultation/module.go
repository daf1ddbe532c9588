package consultation

import (
	"motcua/node/store/module"
	"motcua/node/store/peer"
)

// Module declares the watch on consultations and requests that get no answer.
func (l *Service) Module() module.Module {
	return module.Module{
		Name:      "liaison",
		Jobs:      l.Jobs,
		Questions: peer.Topics{SilentTopic: peer.Serving(l.Silent), hasPartTopic: peer.Serving(l.hasPart)},
	}
}
