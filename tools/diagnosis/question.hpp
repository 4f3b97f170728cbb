// The conversations that a question is about.
#pragma once

#include <vector>

#include "diagnosis/diagnose.hpp"

namespace ssbroute::diagnosis {

/// The question must have a message. Fails if no server has its origin database or its sending service.
Expected<std::vector<Conversation>> conversations_asked(Estate const& estate, Question const& question);

}  // namespace ssbroute::diagnosis
