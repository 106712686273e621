namespace Actors.Api.Printing;

/// <summary>A personal printer and its owner, who is currently allowed to print.</summary>
internal sealed record OwnedPrinter(PersonalPrinter Printer, PrintOwner Owner)
{
    public string Id => Printer.Id;
}
