namespace Actors.Api.Printing;

/// <summary>A personal printer and its owner, who is in the list of members.</summary>
internal sealed record OwnedPrinter(PersonalPrinter Printer, PrintOwner Owner)
{
    public string Id => Printer.Id;

    /// <summary>Whether the owner's last day has passed. The printer then refuses documents.</summary>
    public bool HasEnded { get; init; }
}
