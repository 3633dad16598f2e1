// model/trials/peers.h — the equal members of a cluster. Chance decides which of them leads, so the first stands for all
// wherever findings are named or compared.
//
// The catalogue holds them: Site::asks of a member's connections is the first member. Pure.
#pragma once

#include <optional>
#include <string_view>

#include "model/code/site.h"
#include "model/trials/soak.h"

namespace csnake::model {

// The catalogue has both servers (activity.h).
void AddPeer(std::string_view server, std::string_view first, Catalogue& catalogue);

// Each returns what belongs to no equal member as it is. An event belongs to the server that ends its name.
Fault InFirstPeer(const Catalogue& catalogue, const Fault& fault);
std::optional<Fault> InFirstPeer(const Catalogue& catalogue, const std::optional<Fault>& fault);
Trigger InFirstPeer(const Catalogue& catalogue, Trigger trigger);
Confirmation InFirstPeer(const Catalogue& catalogue, Confirmation outage);  // Of all that its id is made of.

}  // namespace csnake::model
