namespace Actors.Tallying.Common;

/// <summary>Tallying as a part of the product that an organisation can switch off.</summary>
public static class TallyingProduct
{
    public static ProductModule Module { get; } = new("events");
}
