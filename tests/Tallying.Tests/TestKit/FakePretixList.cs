namespace Actors.TestKit;

/// <summary>A check-in list of <see cref="FakePretix"/>, with pretix's defaults.</summary>
public sealed class FakePretixList(long id, string name)
{
    public long Id => id;

    public string Name { get; set; } = name;

    /// <summary>The admitted products, or null for all.</summary>
    public IReadOnlyList<FakePretixProduct>? Products { get; set; }

    /// <summary>The admitted date of a series, or null for all.</summary>
    public FakePretixDate? Date { get; set; }

    public bool IncludePending { get; set; }

    public bool AllowMultipleEntries { get; set; }

    public bool AllowEntryAfterExit { get; set; } = true;

    public bool AddonMatch { get; set; }

    public DateTimeOffset? ExitAllAt { get; set; }

    /// <summary>The custom rules, as JSON. They are reported, but not evaluated.</summary>
    public string Rules { get; set; } = "{}";
}
