// model/trials/equal_nodes.h — the equal nodes of a cluster. Chance decides which of them leads, so the first stands for all
// wherever findings are named or compared.
//
// The catalogue holds them: Site::asks of a node's connections is the first node. Pure.
#pragma once

#include <optional>
#include <string_view>

#include "model/code/site.h"
#include "model/trials/soak.h"

namespace csnake::model {

// The catalogue has both servers (activity.h).
void AddEqualNode(std::string_view server, std::string_view first, Catalogue& catalogue);

// Each returns what belongs to no equal node as it is. An event belongs to the server that ends its name.
Fault InFirstNode(const Catalogue& catalogue, const Fault& fault);
std::optional<Fault> InFirstNode(const Catalogue& catalogue, const std::optional<Fault>& fault);
Trigger InFirstNode(const Catalogue& catalogue, Trigger trigger);
Confirmation InFirstNode(const Catalogue& catalogue, Confirmation outage);  // Of all that its id is made of.

}  // namespace csnake::model
