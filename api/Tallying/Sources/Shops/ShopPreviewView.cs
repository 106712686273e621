namespace Actors.Api.Tallying.Sources;

/// <summary>What following a check-in list would do. Only the orders that were read are counted.</summary>
/// <param name="OrdersRead">Fewer than <paramref name="Orders"/> for a large event.</param>
/// <param name="Valid">The tickets that would enter.</param>
/// <param name="Refused">The tickets that would be refused, for example because they are unpaid.</param>
/// <param name="Existing">The tickets that the campaign already has. They are not added again.</param>
/// <param name="Skipped">The tickets for other products or dates.</param>
/// <param name="EntryPolicy">How often a ticket could enter afterwards, as a sentence.</param>
/// <param name="ReplacedEntryPolicy">The present policy if it would change, or null.</param>
/// <param name="CanUndo">Whether the device may take a check-in back.</param>
public sealed record ShopPreviewView(
    IReadOnlyList<ShopTypePreview> Types,
    int Orders,
    int OrdersRead,
    int Valid,
    int Refused,
    int Existing,
    int Skipped,
    string EntryPolicy,
    string? ReplacedEntryPolicy,
    bool CanUndo,
    IReadOnlyList<ShopNotice> Warnings
)
{
    internal static ShopPreviewView From(ShopPreview preview, ShopChoice choice, EntryRules rules, Language language)
    {
        var sentences = new RuleSentences(rules, language);
        var zone = rules.GetZone(Zone.MainId);
        var policy = choice.UsesEntryPolicy ? preview.List.Policy : zone.Policy;
        return new(
            preview.Types,
            preview.Orders,
            preview.OrdersRead,
            preview.Valid,
            preview.Refused,
            preview.Existing,
            preview.Skipped,
            sentences.DescribePolicy(zone with { Policy = policy }),
            policy == zone.Policy ? null : sentences.DescribePolicy(zone),
            !preview.Limitations.Contains(ShopLimitation.CannotUndo),
            [
                .. ShopWarnings.CompareDates(preview.Event, preview.List, rules.Event, language),
                .. ShopWarnings.List(preview.Limitations, language),
            ]
        );
    }
}
