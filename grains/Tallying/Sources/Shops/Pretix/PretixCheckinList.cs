namespace Actors.Tallying.Sources;

/// <summary>Reads a check-in list in pretix.</summary>
/// <param name="questionedProducts">The products that have a question at check-in.</param>
internal sealed class PretixCheckinList(PretixValue json, PretixEvent source, IReadOnlySet<string> questionedProducts)
{
    /// <summary>The two counts are slow to compute for a large event.</summary>
    public const string Query = "expand=subevent&exclude=checkin_count&exclude=position_count";

    /// <summary>The date of a series that the list admits.</summary>
    private PretixValue Date => json["subevent"];

    /// <summary>Returns null if it is not clear which tickets the list admits.</summary>
    public ShopList? ToShopList(string language)
    {
        var admitsAll = json["all_products"].IsTrue;
        var limit = json["limit_products"];
        var hasProducts = admitsAll || (json["all_products"].IsFalse && limit.IsArray);
        var hasDate = Date.IsMissingOrNull || Date.Id is not null;
        if (json["id"].Id is not { } id || !hasProducts || !hasDate || limit.Length > PretixShop.MaxListRows)
        {
            return null;
        }

        string[]? products = admitsAll ? null : [.. limit.Items.Select(product => product.Id).OfType<string>()];
        var limitations = FindLimitations(products).ToArray();
        var startsAt = Date["date_from"].Time;
        return new(
            id,
            json["name"].Translate(language),
            GetPolicy(),
            products,
            Date.Id,
            startsAt is { } start
                ? $"{Date["name"].Translate(language)}, {source.ToLocalTime(start):yyyy-MM-dd HH:mm}"
                : null,
            json["exit_all_at"].Time,
            limitations.Length > 0 ? limitations : null,
            startsAt
        );
    }

    private EntryPolicy GetPolicy()
    {
        if (json["allow_multiple_entries"].IsTrue)
        {
            return EntryPolicy.Unlimited;
        }

        // Entry after exit is pretix's default.
        return json["allow_entry_after_exit"] is { IsTrue: true } or { IsMissing: true }
            ? EntryPolicy.AfterExit
            : EntryPolicy.Once;
    }

    private IEnumerable<ShopLimitation> FindLimitations(string[]? products)
    {
        if (json["rules"] is { IsObject: true } rules && rules.Json.GetPropertyCount() > 0)
        {
            yield return ShopLimitation.CustomRules;
        }

        if (json["addon_match"].IsTrue)
        {
            yield return ShopLimitation.AddOnMatch;
        }

        if (json["include_pending"].IsTrue)
        {
            yield return ShopLimitation.AdmitsUnpaid;
        }

        if (products is null ? questionedProducts.Count > 0 : questionedProducts.Overlaps(products))
        {
            yield return ShopLimitation.Questions;
        }

        if (source.IsSeries && Date.IsMissingOrNull)
        {
            yield return ShopLimitation.AllDates;
        }
    }
}
