namespace Actors.Tallying.Tests.Rules;

public sealed class RecipientsTests
{
    [Theory]
    [InlineData(" Jo@MÜLLER.example\t")]
    [InlineData("Jo Müller <jo@müller.example>")]
    public void GetKey_AnotherSpelling_IsTheSame(string address) =>
        Assert.Equal("jo@xn--mller-kva.example", Recipients.GetKey(address));

    [Theory]
    [InlineData(500, 1)]
    [InlineData(501, 2)]
    public void Measure_ManyTicketsAndAnInvalidAddress_CountsTheEmailsThatAreSent(int tickets, int emails) =>
        Assert.Equal(new(tickets + 1, emails), Recipients.Measure(["", .. Enumerable.Repeat("school", tickets)]));

    [Fact]
    public void Batch_InterleavedAddresses_KeepsEachInOneWrite()
    {
        var batches = Recipients.Batch(Enumerable.Range(0, 1_200), row => $"{row % 4}");

        Assert.Equal([900, 300], batches.Select(batch => batch.Count));
    }
}
