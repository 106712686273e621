using Actors.Api.Pdf;
using PdfSharp;
using PdfSharp.Pdf;

namespace Actors.Api.Permits;

/// <summary>Draws the A4 sheet that gives a holder what the public check needs. All measures are in points.</summary>
/// <remarks>It never says that the permit is valid, because paper outlasts a withdrawal.</remarks>
internal sealed class PermitHandoutPdf(FontLibrary fonts, OrganisationProvider organisations)
{
    private const double Margin = 56;
    private const double QrSize = 140;
    private const double Gap = 12;
    private const double LineSpacing = 1.3;
    private const int MaxLines = 4;

    public byte[] Write(PermitResponse permit, IReadOnlyList<DossierField> publicDetails, Language language)
    {
        var organisation = organisations.Current;
        var title = language.L("How to check this permit");
        using var document = new PdfDocument { Info = { Title = title } };
        using var writer = new PdfTextWriter(fonts, document, language.Code);
        var page = document.AddPage();
        page.Size = PageSize.A4;
        using var canvas = new PdfCanvas(page);
        var plain = new TextStyle(11);
        var strong = new TextStyle(14, Bold: true);
        var y = Margin;

        Draw(organisation.IsNamed ? organisation.Name : "", strong, Gap);
        Draw(title, new TextStyle(24, Bold: true, organisation.Palette.Deep), Gap);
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
            permit.BirthDate is null
                ? language.L("Scan the code, or enter the permit number and the check code at {address}", address)
                : language.L("Scan the code, or enter the permit number and the date of birth at {address}", address),
            plain,
            Gap
        );
        Draw(language.L("Only the online check shows whether the permit is valid today."), plain, Gap);
        canvas.DrawQrCode(permit.CheckUrl, Margin, y, QrSize);

        writer.Finish();
        using var file = new MemoryStream();
        document.Save(file);
        return file.ToArray();

        void Draw(string text, TextStyle style, double gap)
        {
            foreach (var line in writer.Wrap(text, style, page.Width.Point - (2 * Margin), MaxLines))
            {
                writer.Draw(canvas, line, style, Margin, y + style.Size);
                y += style.Size * LineSpacing;
            }

            y += gap;
        }
    }
}
