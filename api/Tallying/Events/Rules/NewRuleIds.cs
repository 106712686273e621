namespace Actors.Api.Tallying.Events;

/// <summary>Checks the name that staff give a new zone or ticket type.</summary>
internal static class NewRuleIds
{
    /// <summary>Returns the ID for a new zone or ticket type.</summary>
    /// <param name="existing">The names of the existing zones or ticket types, by ID.</param>
    /// <exception cref="ProblemException">The name is blank or already in use.</exception>
    public static string CreateUnused(string name, IReadOnlyDictionary<string, string?> existing)
    {
        if (string.IsNullOrWhiteSpace(name))
        {
            throw new ProblemException(Problem.Invalid, Translatable("Enter a name."));
        }

        if (existing.Any(item => RuleIds.AreSameName(item.Value ?? item.Key, name)))
        {
            throw new ProblemException(Problem.Invalid, Translatable("This name is already in use. Choose another."));
        }

        // An item that has been renamed keeps the ID of its former name.
        var id = RuleIds.FromName(name);
        for (var number = 2; existing.ContainsKey(id); number++)
        {
            id = RuleIds.FromName($"{name} {number}");
        }

        return id;
    }
}
