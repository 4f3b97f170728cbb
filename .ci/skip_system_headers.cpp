// A clang-tidy plugin that limits its checks to declarations outside system headers. clang-tidy 14 otherwise
// spends most of its time there, and then discards the findings.
#include <clang/AST/ASTConsumer.h>
#include <clang/AST/ASTContext.h>
#include <clang/Basic/SourceManager.h>
#include <clang/Frontend/FrontendPluginRegistry.h>
#include <memory>
#include <string>
#include <vector>

namespace {

class ScopeLimiter : public clang::ASTConsumer {
public:
    void HandleTranslationUnit(clang::ASTContext& context) override {
        std::vector<clang::Decl*> scope;
        for (auto* declaration : context.getTranslationUnitDecl()->decls())
            if (auto const location = declaration->getLocation();
                location.isValid() && !context.getSourceManager().isInSystemHeader(location))
                scope.push_back(declaration);
        context.setTraversalScope(scope);
    }
};

class SkipSystemHeaders : public clang::PluginASTAction {
public:
    std::unique_ptr<clang::ASTConsumer> CreateASTConsumer(clang::CompilerInstance&,
                                                          llvm::StringRef) override {
        return std::make_unique<ScopeLimiter>();
    }
    bool ParseArgs(clang::CompilerInstance const&, std::vector<std::string> const&) override { return true; }
    ActionType getActionType() override { return AddBeforeMainAction; }
};

// NOLINTNEXTLINE(cppcoreguidelines-avoid-non-const-global-variables): the registry links its entries in place
clang::FrontendPluginRegistry::Add<SkipSystemHeaders> registration("skip-system-headers", "");

}  // namespace
