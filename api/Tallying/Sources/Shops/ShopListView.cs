namespace Actors.Api.Tallying.Sources;

/// <summary>A check-in list in a shop.</summary>
/// <param name="Name">In a series of events, it includes the date.</param>
public sealed record ShopListView(string Id, string Name)
{
    internal static ShopListView From(ShopList list) =>
        new(list.Id, list.DateName is null ? list.Name : $"{list.Name} · {list.DateName}");
}
