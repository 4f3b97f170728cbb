// Generates deployments. Call these inside a RapidCheck property, which records and shrinks their choices.
#pragma once

#include "estates/deployment.hpp"

namespace ssbroute::estates {

/// Three servers, up to two forwarders in a chain, and up to three applications whose conversations all work.
Deployment healthy_deployment();

/// A healthy deployment with one to three faults. Not every fault affects a conversation.
Deployment faulty_deployment();

}  // namespace ssbroute::estates
