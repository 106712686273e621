using Actors.Api.Pdf;

namespace Actors.Api.Permits;

/// <summary>Draws the A4 sheet that gives a holder what the public check needs. All measures are in points.</summary>
/// <remarks>
/// It never says that the permit is valid, because paper outlasts a withdrawal. The QR code comes before the values, so
/// that their length cannot move it. No value is cut: long ones get smaller type, and then a further page.
/// </remarks>
internal sealed class PermitHandoutPdf(FontLibrary fonts, OrganisationProvider organisations)
{
    private const double PageWidth = 595.28;
    private const double PageHeight = 841.89;
    private const double Margin = 56;
    private const double Bottom = PageHeight - Margin;
    private const double QrSize = 140;
    private const double Gap = 12;

    private static readonly TextStyle s_plain = new(11);
    private static readonly TextStyle s_strong = new(14, Bold: true);

    /// <summary>The sizes that are tried for the values, until they fit on the first page.</summary>
    private static readonly FactSize[] s_factSizes = [new(11, 14, Gap), new(10, 12, 7), new(8, 9, 3)];

    public byte[] Write(PermitResponse permit, IReadOnlyList<DossierField> publicDetails, Language language)
    {
        var organisation = organisations.Current;
        var title = language.L("How to check this permit");
        using var document = new TaggedPdf(fonts, language, title);
        var sheet = new Sheet(document);
        sheet.Draw(new(organisation.IsNamed ? organisation.Name : "", s_strong, Gap));
        sheet.Draw(new(title, new TextStyle(24, Bold: true, organisation.Palette.Deep), Gap, PdfRole.H1));
        if (permit.IsSample)
        {
            sheet.Draw(new(language.L("This is a sample. The public check reports it as not valid."), s_strong, Gap));
        }

        var address = permit.CheckUrl.Split('#')[0];
        sheet.DrawCode(
            permit.CheckUrl,
            language.L("QR code that opens the online check"),
            permit.NeedsCheckCode
                ? language.L("Scan the code, or enter the permit number and the check code at {address}", address)
                : language.L("Scan the code, or enter the permit number and the date of birth at {address}", address),
            language.L("Only the online check shows whether the permit is valid today.")
        );
        sheet.DrawFacts([.. ListFacts(permit, language), .. publicDetails]);
        return document.Save();
    }

    private static List<DossierField> ListFacts(PermitResponse permit, Language language)
    {
        // A date of birth beside the check code would be entered in its place, and fail.
        var shown = permit.NeedsCheckCode ? permit with { BirthDate = null } : permit;
        var facts = shown.ListFacts(language).ToList();
        if (PermitReferences.GetKey(permit.Reference) is not null)
        {
            facts.Add(new(language.L("Reference"), PermitReferences.GetNumber(permit.Reference)));
        }

        return facts;
    }

    private sealed record FactSize(double Label, double Value, double Spacing);

    /// <param name="Spacing">The space below the text.</param>
    private sealed record Paragraph(string Text, TextStyle Style, double Spacing, PdfRole Role = PdfRole.P);

    private sealed class Sheet(TaggedPdf document)
    {
        private TaggedPage _page = document.AddPage(PageWidth, PageHeight);
        private double _y = Margin;

        public void Draw(Paragraph paragraph, double left = Margin)
        {
            MakeRoom(Measure(paragraph, left));
            _y = _page.DrawLines(document.Root, paragraph.Role, Wrap(paragraph, left), paragraph.Style, left, _y);
            _y += paragraph.Spacing;
        }

        /// <summary>Draws the QR code, and the instructions beside it.</summary>
        public void DrawCode(string url, string description, params string[] instructions)
        {
            var top = _y;
            _page.DrawQrCode(document.Root, description, url, Margin, top, QrSize);
            _y += Gap;
            foreach (var text in instructions)
            {
                Draw(new(text, s_plain, Gap), left: Margin + QrSize + Gap);
            }

            _y = Math.Max(_y, top + QrSize + Gap);
        }

        public void DrawFacts(IReadOnlyList<DossierField> facts)
        {
            var size = s_factSizes.FirstOrDefault(Fits, s_factSizes[^1]);
            foreach (var paragraphs in facts.Select(fact => Format(fact, size)))
            {
                // A label stays on the page of its value.
                MakeRoom(GetHeight(paragraphs));
                foreach (var paragraph in paragraphs)
                {
                    Draw(paragraph);
                }
            }

            bool Fits(FactSize candidate) => _y + facts.Sum(fact => GetHeight(Format(fact, candidate))) <= Bottom;
        }

        private static Paragraph[] Format(DossierField fact, FactSize size) =>
            [
                new(fact.Label, s_plain with { Size = size.Label }, Spacing: 0),
                new(fact.Value, s_strong with { Size = size.Value }, size.Spacing),
            ];

        private void MakeRoom(double height)
        {
            if (_y + height > Bottom)
            {
                _page = document.AddPage(PageWidth, PageHeight);
                _y = Margin;
            }
        }

        private double GetHeight(Paragraph[] paragraphs) =>
            paragraphs.Sum(paragraph => Measure(paragraph, Margin) + paragraph.Spacing);

        private double Measure(Paragraph paragraph, double left) =>
            Wrap(paragraph, left).Count * paragraph.Style.Size * TaggedPage.LineSpacing;

        private IReadOnlyList<string> Wrap(Paragraph paragraph, double left) =>
            document.Shaper.Wrap(paragraph.Text, paragraph.Style, PageWidth - Margin - left);
    }
}
