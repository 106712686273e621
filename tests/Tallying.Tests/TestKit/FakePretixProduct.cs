namespace Actors.TestKit;

/// <summary>A product of <see cref="FakePretix"/>.</summary>
public sealed class FakePretixProduct(long id, string name)
{
    public long Id => id;

    public string Name { get; set; } = name;

    /// <summary>False for merchandise, which check-in lists admit all the same.</summary>
    public bool IsAdmission { get; set; } = true;

    public bool HasCheckinQuestion { get; set; }

    public bool CheckinAttention { get; set; }

    public string? CheckinText { get; set; }
}
