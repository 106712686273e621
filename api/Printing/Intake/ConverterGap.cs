namespace Actors.Api.Printing;

/// <summary>Something that the document converter lacks.</summary>
/// <param name="Name">Its English name, for <c>/readyz</c>.</param>
/// <param name="Effect">What users notice.</param>
/// <param name="Remedy">What the operator must do.</param>
/// <param name="IsFault">
/// Whether the gap is a warning: files that the print page offers to convert fail or come out wrong, and every
/// supported system has the remedy. Otherwise it is a note, because an operator may have chosen it.
/// </param>
internal sealed record ConverterGap(string Name, LocalizableText Effect, LocalizableText Remedy, bool IsFault);
