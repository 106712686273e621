namespace Actors.Permits;

/// <summary>A row of <c>permit_total</c>. <see cref="Permits.Measure"/> says what its values mean.</summary>
/// <param name="Day">A day number.</param>
internal sealed record FigureTotal(Measure Measure, string GroupId, int Day, int Bucket, long Amount);
