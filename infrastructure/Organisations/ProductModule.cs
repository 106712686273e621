namespace Actors.Organisations;

/// <summary>A part of the product that an organisation can switch off. Each module declares its own.</summary>
/// <param name="Name">The lower-case name in URLs, JSON, settings and the database. It must never change.</param>
public sealed record ProductModule(string Name)
{
    /// <summary>Returns the module with a name in any case. It does not check that the module exists.</summary>
    public static ProductModule FromName(string name) => new(name.ToLowerInvariant());
}
