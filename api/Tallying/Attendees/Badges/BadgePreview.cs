using PdfSharp.Drawing;

namespace Actors.Api.Tallying.Attendees;

/// <summary>The first badges of a print run, and the attendees whose badges would not be printed in full.</summary>
/// <param name="Count">The number of badges in the print run.</param>
/// <param name="WithoutFont">The badges on which a text is transliterated, because no font has its characters.</param>
/// <param name="Cut">The badges on which a text is too long and ends with an ellipsis.</param>
public sealed record BadgePreview(
    int Count,
    IReadOnlyList<BadgePicture> Pictures,
    BadgeWarning WithoutFont,
    BadgeWarning Cut
);

/// <summary>A badge whose texts and QR code are outlines, and the name of its attendee.</summary>
public sealed record BadgePicture(string Name, XSize Size, IReadOnlyList<BadgeShape> Shapes);

/// <summary>The number of badges that have a problem, and the first few of their attendees.</summary>
public sealed record BadgeWarning(int Count, IReadOnlyList<(Guid Id, string Name)> Examples);
