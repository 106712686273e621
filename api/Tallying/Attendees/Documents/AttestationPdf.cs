using Actors.Api.Branding;
using Actors.Api.Pdf;
using PdfSharp.Drawing;

namespace Actors.Api.Tallying.Attendees;

/// <summary>Draws a certificate of attendance on an A4 page in landscape. All measures are in points.</summary>
/// <remarks>It is handed to employers and schools, so it has neither the ticket's code nor its link.</remarks>
internal sealed class AttestationPdf(FontLibrary fonts, OrganisationProvider organisations, BrandImages images)
{
    private const double PageWidth = 841.89;
    private const double PageHeight = 595.28;
    private const double Margin = 32;
    private const double BandWidth = 132;
    private const double Left = Margin + BandWidth + 48;
    private const double TextWidth = PageWidth - Margin - 40 - Left;
    private const double HeaderTop = 60;
    private const double LogoHeight = 40;
    private const double MaxLogoWidth = 180;
    private const double FooterTop = 496;
    private const double MinTextSize = 9;

    /// <summary>More periods do not fit, so only the number of days and their span are stated.</summary>
    private const int MaxListedPeriods = 24;

    public byte[] Write(Attestation attestation, IssuedTicket ticket, Language language)
    {
        // The default name is the product's, which certifies nothing.
        var current = organisations.Current;
        var organisation = current.IsNamed ? current : current with { Name = "" };
        var palette = organisation.Palette;
        var title = language.L("Certificate of attendance");
        using var document = new TaggedPdf(fonts, language, $"{title} – {ticket.EventName}", organisation.Name);
        var sheet = new Sheet(document.AddPage(PageWidth, PageHeight), document.Root, document.Shaper, organisation);
        sheet.DrawFrame();
        sheet.DrawHeader(organisations.Logo is null ? null : document.AddPicture(images.GetLogo(720, 160)), language);

        var soft = new TextStyle(13, Bold: false, palette.Light.InkSoft);
        var strong = new TextStyle(20, Bold: true, palette.Light.Ink);
        sheet.DrawBody(
            new Block(title, new TextStyle(34, Bold: true, palette.Deep), MaxHeight: 45, Gap: 28, PdfRole.H1),
            new Block(language.L("This is to certify that"), soft, MaxHeight: 18, Gap: 4),
            new Block(attestation.Name, strong with { Size = 30 }, MaxHeight: 66, Gap: 16),
            new Block(language.L("attended the event"), soft, MaxHeight: 18, Gap: 4),
            new Block(ticket.EventName, strong, MaxHeight: 53, Gap: 10, WrittenIn: organisation.DefaultLanguage),
            new Block(
                DescribeDays(attestation, language),
                strong with
                {
                    Size = 14,
                    Bold = false,
                },
                MaxHeight: 62,
                Gap: 2
            ),
            new Block(attestation.DescribeTimes(ticket.Validity.Rules, language), soft, MaxHeight: 18, Gap: 2),
            new Block(ticket.Venue, soft, MaxHeight: 34, Gap: 0)
        );
        var issuedOn = EventDateTexts.FormatDays(language, attestation.IssuedOn, attestation.IssuedOn);
        var source = attestation.HasTicks
            ? language.L("Issued on {date}, from the organiser’s attendance register.", issuedOn)
            : language.L("Issued on {date}, from the check-ins recorded at the entrance.", issuedOn);
        sheet.DrawFooter(
            attestation.CompleteFrom is { } completeFrom
                ? $"{source} {Attestation.ExplainDeletedDates(language, completeFrom)}"
                : source
        );

        return document.Save();
    }

    private static string DescribeDays(Attestation attestation, Language language)
    {
        var days = attestation.Days;
        var periods = attestation.FormatDays(language);
        if (periods.Count <= MaxListedPeriods)
        {
            return string.Join(" · ", periods);
        }

        var span = EventDateTexts.FormatDays(language, days[0], days[^1]);
        return language.L("Days attended: {number} ({period})", days.Count, span);
    }

    /// <param name="Gap">The space below the text.</param>
    private sealed record Block(
        string Text,
        TextStyle Style,
        double MaxHeight,
        double Gap,
        PdfRole Role = PdfRole.P,
        Language? WrittenIn = null
    );

    private sealed record Paragraph(
        IReadOnlyList<string> Lines,
        TextStyle Style,
        double Gap,
        PdfRole Role,
        Language? WrittenIn
    )
    {
        public double Height => (Lines.Count * Style.Size * TaggedPage.LineSpacing) + Gap;
    }

    private sealed class Sheet(TaggedPage page, PdfTag root, TextShaper shaper, OrganisationProfile organisation)
    {
        private readonly Palette _palette = organisation.Palette;

        public void DrawFrame()
        {
            const double Right = PageWidth - Margin;
            const double Bottom = PageHeight - Margin;
            page.DrawLine(Margin, Margin, Right, Margin, _palette.Edge, 0.5);
            page.DrawLine(Right, Margin, Right, Bottom, _palette.Edge, 0.5);
            page.DrawLine(Margin, Bottom, Right, Bottom, _palette.Edge, 0.5);
            page.FillRectangle(Margin, Margin, BandWidth, Bottom - Margin, _palette.Deep);
            using (page.Clip(Margin, Margin, BandWidth, Bottom - Margin))
            {
                for (var ring = _palette.Rings.Length - 1; ring >= 0; ring--)
                {
                    page.FillCircle(Margin, Bottom, 56 * (1 + (0.8 * ring)), _palette.Rings[ring]);
                }
            }
        }

        public void DrawHeader(PdfPicture? logo, Language language)
        {
            var room = new XRect(Left, HeaderTop, MaxLogoWidth, LogoHeight);
            var indent = logo is null ? 0 : page.FitImage(root, language.L("Logo"), logo, room) + 12;
            var style = new TextStyle(15, Bold: true, _palette.Light.Ink);
            var name = Fit(new Block(organisation.Name, style, LogoHeight, Gap: 0), TextWidth - indent);
            Draw([name], Left + indent, HeaderTop, HeaderTop + LogoHeight);
        }

        public void DrawBody(params Block[] blocks) =>
            Draw(Array.ConvertAll(blocks, block => Fit(block, TextWidth)), Left, HeaderTop + LogoHeight, FooterTop);

        public void DrawFooter(string note)
        {
            page.DrawLine(Left, FooterTop, Left + TextWidth, FooterTop, _palette.Light.Line, 0.75);
            var style = new TextStyle(MinTextSize, Bold: false, _palette.Light.InkSoft);
            string[] lines = [note, MailLayout.FormatImprint(organisation)];
            var paragraphs = Array.ConvertAll(lines, line => Fit(new(line, style, MaxHeight: 24, Gap: 2), TextWidth));
            Draw(paragraphs, Left, FooterTop, FooterTop + 52);
        }

        /// <summary>Shrinks a text until it fits, because a name that is cut off certifies nothing.</summary>
        private Paragraph Fit(Block block, double width)
        {
            for (var style = block.Style; ; style = style with { Size = style.Size - 1 })
            {
                var maxLines = (int)(block.MaxHeight / (style.Size * TaggedPage.LineSpacing));
                var lines = shaper.Wrap(block.Text, style, width, style.Size > MinTextSize ? maxLines + 1 : maxLines);
                if (lines.Count <= maxLines)
                {
                    return new(lines, style, block.Gap, block.Role, block.WrittenIn);
                }
            }
        }

        /// <summary>Draws paragraphs midway between two heights.</summary>
        private void Draw(Paragraph[] paragraphs, double left, double top, double bottom)
        {
            var y = (top + bottom - paragraphs.Sum(paragraph => paragraph.Height)) / 2;
            foreach (var (lines, style, gap, role, writtenIn) in paragraphs)
            {
                y = page.DrawLines(root, role, lines, style, left, y, writtenIn) + gap;
            }
        }
    }
}
