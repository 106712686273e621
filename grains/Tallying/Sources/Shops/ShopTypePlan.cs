namespace Actors.Tallying.Sources;

/// <summary>Finds the ticket type of each product, and collects the types to add or rename.</summary>
internal sealed class ShopTypePlan(
    string source,
    ShopCatalogue catalogue,
    EntryRulesHistory history,
    ImmutableDictionary<string, ShopProductType> known
)
{
    private const string IdPrefix = "shop-";

    private readonly EntryRules _rules = history.GetCurrent();

    /// <summary>The type of each product, by <see cref="GetKey"/>.</summary>
    public ImmutableDictionary<string, ShopProductType> Types { get; private set; } = known;

    public List<TicketType> Added { get; } = [];

    public List<TicketType> Renamed { get; } = [];

    /// <summary>Identifies a product. A type that is created for the product has this as its ID.</summary>
    public static string GetKey(string source, ShopProduct product) =>
        IdPrefix + TextHash.ToHex($"{source} {product.Id} {product.VariationId}", bytes: 5);

    /// <summary>Follows new and renamed products. A type that staff deleted returns only with a ticket.</summary>
    public void FollowCatalogue()
    {
        var admissions = catalogue.AdmissionProducts.ToHashSet();
        foreach (var product in catalogue.Products)
        {
            var needsType = Types.TryGetValue(GetKey(source, product), out var former)
                ? former.TypeId is null || _rules.FindType(former.TypeId) is not null
                : admissions.Contains(product);
            if (needsType)
            {
                Map(product);
            }
        }
    }

    /// <returns>The product's type, or null if the campaign has no room for it.</returns>
    public TicketType? Map(ShopProduct product)
    {
        var key = GetKey(source, product);
        var name = ShopOrderTranslator.Clean(product.Name);
        var former = Types.GetValueOrDefault(key);
        var type = _rules.FindType(former?.TypeId)
            ?? _rules.FindType(key)
            ?? FindNamed(name)
            ?? FindForWholeProduct(product)
            ?? Add(key, name);
        if (type?.Id == key && type.Name == former?.ProductName && type.Name != name)
        {
            Renamed.Add(type with { Name = name });
        }

        Types = Types.SetItem(key, new(type?.Id, name));
        return type;
    }

    /// <summary>Also finds a type that an import created and that staff have renamed since.</summary>
    private TicketType? FindNamed(string name)
    {
        return _rules.Types.Concat(Added).FirstOrDefault(HasName)
            ?? _rules.FindType(
                history.Versions.SelectMany(version => version.Types).Where(IsLocal).LastOrDefault(HasName)?.Id
            );

        bool HasName(TicketType type) => name.Equals(type.Name ?? type.Id, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Variations share a type that staff already have for the product, because zones may name it.</summary>
    private TicketType? FindForWholeProduct(ShopProduct product) =>
        catalogue.FindProduct(product.Id, variationId: null) is { } whole
        && FindNamed(whole.Name) is { } type
        && IsLocal(type)
            ? type
            : null;

    private static bool IsLocal(TicketType type) => !type.Id.StartsWith(IdPrefix, StringComparison.Ordinal);

    private TicketType? Add(string id, string name)
    {
        if (_rules.Types.Length + Added.Count >= EntryRules.MaxTypes)
        {
            return null;
        }

        Added.Add(new TypeDays(_rules).Complete(new TicketType(id, name)));
        return Added[^1];
    }
}

/// <summary>The ticket type of a product, or null if there was no room for one.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.shop-product-type")]
internal sealed record ShopProductType(string? TypeId, string ProductName);
