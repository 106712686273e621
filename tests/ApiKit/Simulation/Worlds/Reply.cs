using AngleSharp.Dom;
using AngleSharp.Html.Parser;

namespace Actors.ApiKit.Simulation;

/// <summary>An HTTP response that has been read in full.</summary>
internal sealed record Reply(string Request, HttpStatusCode Status, HttpResponseHeaders Headers, byte[] Body)
{
    /// <summary>Whether the status is a success or a redirect.</summary>
    public bool IsSuccess => Status < HttpStatusCode.BadRequest;

    public Outcome Outcome =>
        Status switch
        {
            < HttpStatusCode.BadRequest => Outcome.Done,
            < HttpStatusCode.InternalServerError => Outcome.Refused,
            _ => Outcome.Failed,
        };

    public string Text => field ??= Encoding.UTF8.GetString(Body);

    public JsonNode Json => field ??= JsonNode.Parse(Body)!;

    public IDocument Html => field ??= new HtmlParser().ParseDocument(Text);

    /// <summary>Requires a success, for a request that the product has no reason to refuse.</summary>
    public Reply Required() => IsSuccess ? this : throw new ViolationException("a valid request succeeds", ToString());

    public override string ToString() =>
        $"{Request}: {(int)Status} {Text[..Math.Min(Text.Length, 600)].ReplaceLineEndings(" ")}";
}
