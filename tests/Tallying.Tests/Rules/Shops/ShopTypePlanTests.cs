namespace Actors.Tallying.Tests.Rules;

public sealed class ShopTypePlanTests
{
    private static readonly ShopProduct[] s_products =
    [
        new("1", VariationId: null, "VIP"),
        new("1", "1", "VIP – Adult"),
        new("1", "2", "VIP – Child"),
        new("2", VariationId: null, "T-shirt", IsAdmission: false),
    ];

    [Fact]
    public void FollowCatalogue_Variations_GetATypeEach() =>
        Assert.Equal(["VIP – Adult", "VIP – Child"], Follow(s_products, []).Added.Select(type => type.Name));

    [Fact]
    public void FollowCatalogue_ProductHasAnImportedType_SharesItWithTheVariations() =>
        Assert.Equal(["vip", "vip"], Follow(s_products, [new("vip", "Vip")]).Types.Values.Select(type => type.TypeId));

    [Theory]
    [InlineData("VIP", "Gold")]
    [InlineData("Renamed by staff", null)]
    public void FollowCatalogue_RenamedProduct_RenamesOnlyAnUneditedType(string typeName, string? expected)
    {
        var first = Follow([s_products[0]], []);

        var second = Follow([s_products[0] with { Name = "Gold" }], [first.Added[0] with { Name = typeName }], first);

        Assert.Empty(second.Added);
        Assert.Equal(expected, second.Renamed.SingleOrDefault()?.Name);
    }

    [Fact]
    public void FollowCatalogue_TooManyProducts_LeavesTheRestWithoutAType()
    {
        var products = Enumerable
            .Range(0, EntryRules.MaxTypes + 1)
            .Select(id => new ShopProduct($"{id}", VariationId: null, $"Product {id}"));

        Assert.Single(Follow([.. products], []).Types.Values, type => type.TypeId is null);
    }

    private static ShopTypePlan Follow(
        ShopProduct[] products,
        ImmutableArray<TicketType> types,
        ShopTypePlan? former = null
    )
    {
        var history = new EntryRulesHistory(
            1,
            [EntryRules.CreateDefault("UTC") with { Types = types }],
            HighestLimit: 1
        );
        var plan = new ShopTypePlan("source", new(new("1", "Main"), products), history, former?.Types ?? []);
        plan.FollowCatalogue();
        return plan;
    }
}
