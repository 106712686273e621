using Actors.Api.Branding;
using Actors.Api.Pdf;
using PdfSharp.Drawing;

namespace Actors.Api.Tallying.Attendees;

/// <summary>Draws each ticket on one A4 page. All measures are in points.</summary>
internal sealed class TicketPdf(FontLibrary fonts, OrganisationProvider organisations, BrandImages images)
{
    private const double PageWidth = 595.28;
    private const double PageHeight = 841.89;
    private const double Margin = 48;
    private const double ContentWidth = PageWidth - (2 * Margin);
    private const double Padding = 24;
    private const double LogoHeight = 30;
    private const double MaxLogoWidth = 150;
    private const double RingUnit = 26;

    /// <summary>The side of the QR code, which is 78 mm.</summary>
    private const double QrSize = 220;

    /// <summary>Returns the PDF of one ticket.</summary>
    public byte[] Write(IssuedTicket ticket, Language language) => Write([ticket], language);

    /// <summary>Returns the PDF of several tickets of one event.</summary>
    public byte[] Write(IReadOnlyList<IssuedTicket> tickets, Language language)
    {
        var organisation = organisations.Current;
        var title = $"{language.L("Your ticket")} – {tickets[0].EventName}";
        using var document = new TaggedPdf(fonts, language, title, organisation.Name);
        var logo = organisations.Logo is null ? null : document.AddPicture(images.GetLogo(450, 90));
        foreach (var ticket in tickets)
        {
            var page = document.AddPage(PageWidth, PageHeight);
            var sheet = new Sheet(page, document.Root.Add(PdfRole.Sect), document.Shaper, organisation, language);
            sheet.DrawOrganisation(logo);
            var coverBottom = sheet.DrawCover(ticket, top: Margin + LogoHeight + 18);
            var bottom = sheet.DrawBody(ticket, coverBottom);
            sheet.DrawNotes(ticket, bottom + 20);
        }

        return document.Save();
    }

    private sealed class Sheet(
        TaggedPage page,
        PdfTag section,
        TextShaper shaper,
        OrganisationProfile organisation,
        Language language
    )
    {
        private readonly Palette _palette = organisation.Palette;

        public void DrawOrganisation(PdfPicture? logo)
        {
            var left = Margin;
            if (logo is not null)
            {
                var room = new XRect(left, Margin, MaxLogoWidth, LogoHeight);
                left += page.FitImage(section, language.L("Logo"), logo, room) + 10;
            }

            var style = new TextStyle(13, Bold: true, _palette.Light.Ink);
            DrawLines(
                organisation.Name,
                style,
                left,
                Margin + 6,
                PageWidth - Margin - left,
                maxLines: 1,
                organisation.DefaultLanguage
            );
        }

        /// <summary>Draws the event's name on the organisation's colour, and returns the bottom edge.</summary>
        public double DrawCover(IssuedTicket ticket, double top)
        {
            const double Left = Margin + Padding;
            const double TextWidth = ContentWidth - Padding - (3 * RingUnit);
            const int MaxTitleLines = 3;
            var title = new TextStyle(24, Bold: true, "#ffffff");
            var small = new TextStyle(11, Bold: false, "#ffffff");
            var titleLines = shaper.Wrap(ticket.EventName, title, TextWidth, MaxTitleLines);
            var height = (2 * Padding) + ((small.Size + (titleLines.Count * title.Size)) * TaggedPage.LineSpacing);
            page.FillRectangle(Margin, top, ContentWidth, height, _palette.Deep);
            using (page.Clip(Margin, top, ContentWidth, height))
            {
                for (var ring = _palette.Rings.Length - 1; ring >= 0; ring--)
                {
                    page.FillCircle(PageWidth - Margin, top, RingUnit * (1 + (0.8 * ring)), _palette.Rings[ring]);
                }
            }

            var kind = ticket.IsSample ? IssuedTicket.GetSampleNotice(language) : language.L("Your ticket");
            var titleTop = DrawLines(kind, small, Left, top + Padding, TextWidth, maxLines: 1);
            page.DrawLines(section, PdfRole.H1, titleLines, title, Left, titleTop, organisation.DefaultLanguage);
            return top + height;
        }

        /// <summary>Draws the details and the QR code beside them, and returns the bottom edge.</summary>
        public double DrawBody(IssuedTicket ticket, double top)
        {
            const double QrLeft = Margin + 12;
            const double FactsLeft = QrLeft + QrSize + 16;
            const double Right = PageWidth - Margin;
            const double FactsWidth = Right - Padding - FactsLeft;
            var colours = _palette.Light;
            var labelStyle = new TextStyle(9.5, Bold: false, colours.InkSoft);
            var valueStyle = new TextStyle(14, Bold: true, colours.Ink);
            var whenLabel = language.P("on a ticket", "When");
            var y = top + Padding;
            foreach (var (label, value) in ticket.ListFacts(language))
            {
                y = DrawLines(label, labelStyle, FactsLeft, y, FactsWidth, maxLines: 1);
                var writtenIn = value == ticket.Venue || value == ticket.TypeName ? organisation.DefaultLanguage : null;
                var maxLines = label == whenLabel ? 6 : 3;
                y = DrawLines(value, valueStyle, FactsLeft, y, FactsWidth, maxLines, writtenIn) + 14;
            }

            page.DrawQrCode(section, language.L("Ticket QR code"), ticket.QrText, QrLeft, top + 12, QrSize);
            var codeStyle = new TextStyle(13, Bold: true, colours.Ink);
            var codeLeft = QrLeft + ((QrSize - shaper.Measure(ticket.Code, codeStyle)) / 2);
            page.DrawText(section.Add(PdfRole.P), ticket.Code, codeStyle, codeLeft, top + QrSize + 26);

            var bottom = Math.Max(y, top + QrSize + 46);
            page.DrawLine(Margin, top, Margin, bottom, _palette.Edge, 0.5);
            page.DrawLine(Right, top, Right, bottom, _palette.Edge, 0.5);
            page.FillRectangle(Margin, bottom, ContentWidth, 6, ticket.TypeColour ?? _palette.Deep);
            return bottom + 6;
        }

        public void DrawNotes(IssuedTicket ticket, double top)
        {
            var style = new TextStyle(10.5, Bold: false, _palette.Light.Ink);
            var advice = language.L("Show this QR code at the entrance, on your phone or on paper.");
            var warning = language.L("Keep it to yourself: a copy would admit someone else in your place.");
            var y = top;
            if (ticket.DescribeValidity(language) is { Length: > 0 } validity)
            {
                y = DrawLines(validity, style with { Bold = true }, Margin, y, ContentWidth, maxLines: 4) + 6;
            }

            y = DrawLines(advice, style, Margin, y, ContentWidth, maxLines: 2);
            y = DrawLines(warning, style, Margin, y, ContentWidth, maxLines: 2) + 12;

            string[] lines =
            [
                MailLayout.FormatImprint(organisation),
                .. MailLayout
                    .ListLinks(organisation, language, ticket.Links.Privacy)
                    .Select(link =>
                        BidiText.Join(" · ", link.Label, link.Url.Replace("mailto:", "", StringComparison.Ordinal))
                    ),
            ];
            var small = new TextStyle(8.5, Bold: false, _palette.Light.InkSoft);
            var footerTop = PageHeight - Margin - (lines.Length * small.Size * TaggedPage.LineSpacing);
            foreach (var paragraph in ticket.Description.Split('\n', StringSplitOptions.RemoveEmptyEntries))
            {
                var room = (int)((footerTop - y) / (style.Size * TaggedPage.LineSpacing)) - 1;
                if (room > 0)
                {
                    y = DrawLines(paragraph, style, Margin, y, ContentWidth, room, organisation.DefaultLanguage);
                }
            }

            y = footerTop;
            foreach (var line in lines)
            {
                y = DrawLines(line, small, Margin, y, ContentWidth, maxLines: 1);
            }
        }

        /// <summary>Draws wrapped text, and returns its bottom edge.</summary>
        private double DrawLines(
            string content,
            TextStyle style,
            double left,
            double top,
            double width,
            int maxLines,
            Language? writtenIn = null
        ) =>
            page.DrawLines(
                section,
                PdfRole.P,
                shaper.Wrap(content, style, width, maxLines),
                style,
                left,
                top,
                writtenIn
            );
    }
}
