using Xunit.v3;

namespace Actors.ApiKit;

/// <summary>
/// Leaves a test out of a plain <c>dotnet test</c>. The gate runs it, and so does any <c>--filter</c> that matches it.
/// Use it only for what is slow by nature: child processes, large volumes, and sweeps over every route or page.
/// </summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
public sealed class SlowAttribute : Attribute, ITraitAttribute
{
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("Category", "Slow")];
}
