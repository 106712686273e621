namespace Actors.Tallying;

/// <summary>A check-in list in pretix.</summary>
internal sealed record PretixCheckinList(
    long Id,
    string Name,
    bool AllProducts,
    long[] LimitProducts,
    bool AllowMultipleEntries,
    bool AllowEntryAfterExit,
    PretixCheckinList.Date? Subevent = null,
    bool IncludePending = false,
    bool AddonMatch = false,
    DateTimeOffset? ExitAllAt = null,
    JsonElement? Rules = null
)
{
    /// <summary>The two counts are slow to compute for a large event.</summary>
    public const string Query = "expand=subevent&exclude=checkin_count&exclude=position_count";

    /// <param name="questionedProducts">The products that have a question at check-in.</param>
    public ShopList ToShopList(PretixEvent source, long[] questionedProducts, string language)
    {
        var policy = this switch
        {
            { AllowMultipleEntries: true } => EntryPolicy.Unlimited,
            { AllowEntryAfterExit: true } => EntryPolicy.AfterExit,
            _ => EntryPolicy.Once,
        };
        var limitations = FindLimitations(source, questionedProducts).ToArray();
        return new(
            $"{Id}",
            Name,
            policy,
            AllProducts ? null : [.. LimitProducts.Select(id => $"{id}")],
            Subevent?.Id.ToString(),
            Subevent?.Describe(source, language),
            ExitAllAt?.ToUniversalTime(),
            limitations.Length > 0 ? limitations : null
        );
    }

    private IEnumerable<ShopLimitation> FindLimitations(PretixEvent source, long[] questionedProducts)
    {
        if (Rules is { ValueKind: JsonValueKind.Object } rules && rules.GetPropertyCount() > 0)
        {
            yield return ShopLimitation.CustomRules;
        }

        if (AddonMatch)
        {
            yield return ShopLimitation.AddOnMatch;
        }

        if (IncludePending)
        {
            yield return ShopLimitation.AdmitsUnpaid;
        }

        if (questionedProducts.Any(product => AllProducts || LimitProducts.Contains(product)))
        {
            yield return ShopLimitation.Questions;
        }

        if (source.HasSubevents && Subevent is null)
        {
            yield return ShopLimitation.AllDates;
        }
    }

    /// <summary>A date of a series.</summary>
    internal sealed record Date(long Id, JsonElement Name, DateTimeOffset DateFrom)
    {
        public string Describe(PretixEvent source, string language) =>
            $"{PretixJson.Translate(Name, language)}, {source.ToLocalTime(DateFrom):yyyy-MM-dd HH:mm}";
    }
}
