using Actors.Importing;

namespace Actors.Permits;

/// <summary>The column of a list of permits that names their kinds.</summary>
public static class KindColumn
{
    /// <summary>It is matched after the office's own details, one of which may be named "Kind".</summary>
    public static ImportField Field { get; } = new("kind", Translatable("Kind of permit"), "kind, permit kind");
}
