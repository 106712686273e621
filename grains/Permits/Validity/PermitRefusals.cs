using Actors.Importing;

namespace Actors.Permits;

/// <summary>The refusals that a row of an import and a request for one permit share.</summary>
public static class PermitRefusals
{
    public static readonly ImportProblem FromSource = new(
        "permit_from_source",
        Translatable("This permit comes from a dossier. Correct or delete it in the source system.")
    );
    public static readonly ImportProblem NumberTaken = new(
        "permit_number_taken",
        Translatable("Another permit has this number. Use another number, or leave it empty.")
    );
    public static readonly ImportProblem KindNotOffered = new(
        "kind_not_offered",
        Translatable("This kind has been removed or is that of the dossiers, so no other permit can get it.")
    );
    public static readonly ImportProblem NumberRetired = new(
        "permit_number_retired",
        Translatable("The permit with this number was erased on request or at the end of its retention period.")
    );
}
