using Actors.Api.Pdf;

namespace Actors.Api.Permits;

/// <summary>Draws the A4 sheet that gives a holder what the public check needs. All measures are in points.</summary>
/// <remarks>It never says that the permit is valid, because paper outlasts a withdrawal.</remarks>
internal sealed class PermitHandoutPdf(FontLibrary fonts, OrganisationProvider organisations)
{
    private const double PageWidth = 595.28;
    private const double PageHeight = 841.89;
    private const double Margin = 56;
    private const double QrSize = 140;
    private const double Gap = 12;
    private const int MaxLines = 4;

    public byte[] Write(PermitResponse permit, IReadOnlyList<DossierField> publicDetails, Language language)
    {
        var organisation = organisations.Current;
        var title = language.L("How to check this permit");
        using var document = new TaggedPdf(fonts, language, title);
        var page = document.AddPage(PageWidth, PageHeight);
        var plain = new TextStyle(11);
        var strong = new TextStyle(14, Bold: true);
        var y = Margin;

        Draw(organisation.IsNamed ? organisation.Name : "", strong, Gap);
        Draw(title, new TextStyle(24, Bold: true, organisation.Palette.Deep), Gap, PdfRole.H1);
        Draw(
            permit.IsSample ? language.L("This is a sample. The public check reports it as not valid.") : "",
            strong,
            Gap
        );
        foreach (var (label, value) in permit.ListFacts(language))
        {
            Draw(label, plain, gap: 0);
            Draw(value, strong, Gap);
        }

        if (PermitReferences.GetKey(permit.Reference) is not null)
        {
            Draw(language.L("Reference"), plain, gap: 0);
            Draw(PermitReferences.GetNumber(permit.Reference), strong, Gap);
        }

        if (publicDetails.Count > 0)
        {
            // A single paragraph leaves room for the QR code, however many details there are.
            Draw(string.Join(" · ", publicDetails.Select(detail => $"{detail.Label} {detail.Value}")), strong, Gap);
        }

        var address = permit.CheckUrl.Split('#')[0];
        Draw(
            permit.NeedsCheckCode
                ? language.L("Scan the code, or enter the permit number and the check code at {address}", address)
                : language.L("Scan the code, or enter the permit number and the date of birth at {address}", address),
            plain,
            Gap
        );
        Draw(language.L("Only the online check shows whether the permit is valid today."), plain, Gap);
        var description = language.L("QR code that opens the online check");
        page.DrawQrCode(document.Root, description, permit.CheckUrl, Margin, y, QrSize);

        return document.Save();

        void Draw(string text, TextStyle style, double gap, PdfRole role = PdfRole.P)
        {
            var lines = document.Shaper.Wrap(text, style, PageWidth - (2 * Margin), MaxLines);
            y = page.DrawLines(document.Root, role, lines, style, Margin, y) + gap;
        }
    }
}
