// Each topic defines its kinds next to the code that reports them. kinds.cpp collects the topics.
#pragma once

#include "diagnosis/kinds.hpp"

namespace ssbroute::diagnosis {

Topic definition_topic();
Topic lifetime_topic();
Topic choice_topic();
Topic dynamic_routing_topic();
Topic local_route_topic();
Topic name_topic();
Topic address_topic();
Topic instance_topic();
Topic failover_topic();
Topic path_topic();
Topic cause_topic();
Topic dialog_topic();
Topic status_topic();
Topic gap_topic();

}  // namespace ssbroute::diagnosis
