namespace Actors.Printing.Tests.Api;

/// <summary>Tests the routes that manage the members who are allowed to print.</summary>
[Collection(PrintCollection.Name)]
public sealed class MemberRouteTests(PrintApi api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Member_IsFoundByUnionOrStudentNumber_IgnoringCase()
    {
        using var put = await SaveMembersAsync(
            new
            {
                users = new[]
                {
                    new
                    {
                        username = " Сидоров ",
                        union_number = "u-9",
                        student_number = "st-9",
                    },
                },
            }
        );
        var response = await put.ReadJsonAsync();
        Assert.Equal(("ok", 1), ((string)response["status"]!, (int)response["count"]!));

        using var found = await api.AnonymousClient.GetAsync(
            "/print/is_union_member?surname=сидоРОВ&number=U-9".ToUri(),
            Cancellation
        );
        Assert.Equal(HttpStatusCode.Accepted, found.StatusCode);
        Assert.Equal(
            """{"surname":"СИДОРОВ","number":"U-9","student_number":"ST-9","union_number":"U-9"}""",
            await found.Content.ReadAsStringAsync(Cancellation)
        );
        Assert.Equal(
            "true",
            await api.AnonymousClient.GetStringAsync(
                "/print/is_union_member?surname=СИДОРОВ&number=st-9&v=1".ToUri(),
                Cancellation
            )
        );
    }

    [Fact]
    public async Task Find_UnknownPersonOrNonUnionStudent_ReturnsNotFound()
    {
        using var nobody = await api.AnonymousClient.GetAsync(
            "/print/is_union_member?surname=Nobody&number=1".ToUri(),
            Cancellation
        );
        await PrintApi.AssertErrorAsync(nobody, HttpStatusCode.NotFound, "User not found");
        Assert.Equal(
            "false",
            await api.AnonymousClient.GetStringAsync(
                "/print/is_union_member?surname=Student&number=S-2&v=1".ToUri(),
                Cancellation
            )
        );
        using var nul = await api.AnonymousClient.GetAsync(
            "/print/is_union_member?surname=%00x&number=%00".ToUri(),
            Cancellation
        );
        Assert.Equal(HttpStatusCode.NotFound, nul.StatusCode);
        using var without = await api.AnonymousClient.GetAsync(
            "/print/is_union_member?surname=Nobody".ToUri(),
            Cancellation
        );
        await PrintApi.AssertValidationErrorAsync(without, "query.number");
    }

    [Theory]
    [InlineData("Королёв", "5101", "Королев", "005101")]
    [InlineData("Толстой", "005102", "Толстои\u0306", "5102")]
    [InlineData("Д'Арк-Ли", "A-5103", "д’арк – ли", "a–5103")]
    [InlineData("Ван Дейк", "51\u00a004", "Ван  Дейк", "5104")]
    public async Task Find_WithASpellingVariant_FindsTheMember(
        string username,
        string number,
        string typedName,
        string typedNumber
    )
    {
        using var put = await SaveMembersAsync(new { users = new[] { new { username, union_number = number } } });

        Assert.Equal(
            "true",
            await api.AnonymousClient.GetStringAsync(
                $"/print/is_union_member?surname={typedName}&number={typedNumber}&v=1".ToUri(),
                Cancellation
            )
        );
    }

    [Fact]
    public async Task Delete_ByADifferentlyFormattedNumber_RequiresExactlyOneMatchingMember()
    {
        using var put = await SaveMembersFromJsonAsync(
            """{"users":[{"username":"A","union_number":"05301"},{"username":"B","union_number":"0053-01"}]}"""
        );

        foreach (
            var (number, status) in ((string, int)[])[("5301", 404), ("05301", 204), ("53 01", 204), ("0053-01", 404)]
        )
        {
            using var response = await api.AdminClient.DeleteAsync(
                $"/api/print/members/{number}".ToUri(),
                Cancellation
            );
            Assert.Equal((number, status), (number, (int)response.StatusCode));
        }
    }

    [Fact]
    public async Task Save_SameNumberWithoutLeadingZeros_ReplacesOnlyTheMemberWithTheSameSurname()
    {
        using var first = await SaveMembersFromJsonAsync(
            """{"users":[{"username":"Ёлкин","union_number":"05201"},{"username":"Other","union_number":"005201","student_number":"5201"}]}"""
        );
        using var again = await SaveMembersFromJsonAsync("""{"users":[{"username":"Елкин","union_number":"5201"}]}""");

        var found = await api.AnonymousClient.GetFromJsonAsync<JsonNode>(
            "/print/is_union_member?surname=Ёлкин&number=05201".ToUri(),
            Cancellation
        );
        Assert.Equal("5201", (string?)found!["union_number"]);
        Assert.Equal(
            "true",
            await api.AnonymousClient.GetStringAsync(
                "/print/is_union_member?surname=Other&number=005201&v=1".ToUri(),
                Cancellation
            )
        );
    }

    [Theory]
    [InlineData(
        """{"users":[{"username":"A","union_number":"77","student_number":null},{"username":"B","union_number":" 77 ","student_number":null}]}"""
    )]
    [InlineData(
        """{"users":[{"username":"A","union_number":"77","student_number":"x"},{"username":"B","union_number":"78","student_number":"X"}]}"""
    )]
    public async Task Save_WithDuplicateNumbers_ChangesNothing(string body)
    {
        using var put = await SaveMembersFromJsonAsync(body);

        await PrintApi.AssertErrorAsync(
            put,
            HttpStatusCode.BadRequest,
            "Duplicates by union_numbers or student_numbers"
        );
        Assert.Equal(
            "false",
            await api.AnonymousClient.GetStringAsync(
                "/print/is_union_member?surname=A&number=77&v=1".ToUri(),
                Cancellation
            )
        );
    }

    [Theory]
    [InlineData("nothing", "body")]
    [InlineData("[]", "body")]
    [InlineData("{}", "body.users")]
    [InlineData("""{"users":{}}""", "body.users")]
    [InlineData("""{"users":[1]}""", "body.users.0")]
    [InlineData("""{"users":[{"username":"A"},null]}""", "body.users.1")]
    [InlineData("null", "body")]
    [InlineData("""{"users":[{"union_number":"1"}]}""", "body.users.0.username")]
    [InlineData("""{"users":[{"username":"  ","union_number":"1"}]}""", "body.users.0.username")]
    [InlineData("""{"users":[{"username":"A","union_number":7}]}""", "body.users.0.union_number")]
    [InlineData("""{"users":[{"username":"A","student_number":""}]}""", "body.users.0.student_number")]
    public async Task Save_WithAnInvalidBody_ReportsTheErrorLocation(string body, string at)
    {
        using var put = await SaveMembersFromJsonAsync(body);

        await PrintApi.AssertValidationErrorAsync(put, at);
    }

    [Fact]
    public async Task Save_WithoutTheRequiredScopes_IsRefused()
    {
        using var created = await api.AdminClient.PostAsJsonAsync(
            "/api/tokens".ToUri(),
            new { name = "half", scopes = new[] { "print.user.create", "print.user.update" } },
            Cancellation
        );
        using var half = new HttpClient(new ContractHandler()) { BaseAddress = api.BaseAddress };
        half.DefaultRequestHeaders.TryAddWithoutValidation(
            "Authorization",
            $"token {(string)(await created.ReadJsonAsync())["token"]!}"
        );

        using var refused = await half.PostAsJsonAsync(
            "/print/is_union_member".ToUri(),
            new { users = Array.Empty<object>() },
            Cancellation
        );
        using var nobody = await api.AnonymousClient.PostAsJsonAsync(
            "/print/is_union_member".ToUri(),
            new { users = Array.Empty<object>() },
            Cancellation
        );

        await PrintApi.AssertErrorAsync(refused, HttpStatusCode.Forbidden);
        await PrintApi.AssertErrorAsync(nobody, HttpStatusCode.Unauthorized);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Remove_Member_DisablesThePinsAtOnceUnlessAnImportMergedIt(bool byImport)
    {
        var number = await api.NewMemberAsync();
        var keptNumber = await api.NewMemberAsync();
        var keptPin = await api.NewFileAsync(number: keptNumber);
        var member = new
        {
            username = PrintFixture.Surname,
            union_number = number,
            student_number = $"s{number}",
        };
        using var saved = await SaveMembersAsync(new { users = new[] { member } });
        var pin = await api.NewFileAsync(number: number);
        var (file, _) = await api.DownloadFileAsync(pin);
        var expected = byImport ? HttpStatusCode.OK : HttpStatusCode.NotFound;

        // An import merges two members if one row has a number of each.
        using var deleted = byImport
            ? await SaveMembersAsync(new { users = new[] { member with { union_number = keptNumber } } })
            : await api.AdminClient.DeleteAsync($"/api/print/members/{number}".ToUri(), Cancellation);

        deleted.EnsureSuccessStatusCode();
        using var byPin = await api.AnonymousClient.GetAsync($"/api/print/files/{pin}".ToUri(), Cancellation);
        using var content = await api.AnonymousClient.GetAsync($"/print/static/{file["storedName"]}", Cancellation);
        Assert.Equal((expected, expected), (byPin.StatusCode, content.StatusCode));
        Assert.NotEmpty((await api.DownloadFileAsync(keptPin)).Content);
    }

    [Fact]
    public async Task Members_CanBePagedAndDeleted()
    {
        using var put = await SaveMembersAsync(
            new
            {
                users = Enumerable
                    .Range(0, 5)
                    .Select(i => new
                    {
                        username = "Paged",
                        union_number = $"page-{i}",
                        student_number = (string?)null,
                    }),
            }
        );
        var numbers = new List<string>();
        for (var offset = 0; offset < 5; offset += 2)
        {
            var path = $"/api/print/members?search=paged&offset={offset}&limit=2";
            var page = (await api.AdminClient.GetFromJsonAsync<JsonNode>(path, Cancellation))!;
            Assert.Equal(5, (int)page["total"]!);
            numbers.AddRange(page["items"]!.AsArray().Select(member => (string)member!["unionNumber"]!));
        }

        Assert.Equal(["PAGE-0", "PAGE-1", "PAGE-2", "PAGE-3", "PAGE-4"], numbers);
        using var deleted = await api.AdminClient.DeleteAsync("/api/print/members/page-3".ToUri(), Cancellation);
        using var again = await api.AdminClient.DeleteAsync("/api/print/members/page-3".ToUri(), Cancellation);
        Assert.Equal(HttpStatusCode.NoContent, deleted.StatusCode);
        await again.ShouldBeProblemAsync(HttpStatusCode.NotFound, "not_found");
    }

    [Fact]
    public async Task Delete_NumberThatIsAnotherMembersId_ErasesNobody()
    {
        using var bob = await AddAsync("Bob", "mistaken-1");
        var id = $"{(await bob.ReadJsonAsync())["id"]}";
        using var eve = await AddAsync("Eve", id);

        using var deleted = await api.AdminClient.DeleteAsync($"/api/print/members/{id}".ToUri(), Cancellation);

        await deleted.ShouldBeProblemAsync(HttpStatusCode.Conflict, "conflict");
        using var deletedById = await api.AdminClient.DeleteAsync(eve.Headers.Location, Cancellation);
        Assert.Equal(HttpStatusCode.NoContent, deletedById.StatusCode);

        Task<HttpResponseMessage> AddAsync(string surname, string unionNumber) =>
            api.AdminClient.PostAsJsonAsync("/api/print/members", new { surname, unionNumber }, Cancellation);
    }

    [Fact]
    public async Task Add_Member_IsServedAndAuditedAtItsLocationUntilDeleted()
    {
        var body = new { surname = "Located", unionNumber = "located-1" };
        using var added = await api.AdminClient.PostAsJsonAsync("/api/print/members", body, Cancellation);

        var member = await api.AdminClient.GetFromJsonAsync<JsonNode>(added.Headers.Location, Cancellation);

        Assert.True(JsonNode.DeepEquals(await added.ReadJsonAsync(), member));
        await api.AdminClient.WaitForAuditRecordAsync($"GET+/api/print/members/+{member!["id"]}");
        using var deleted = await api.AdminClient.DeleteAsync(added.Headers.Location, Cancellation);
        using var gone = await api.AdminClient.GetAsync(added.Headers.Location, Cancellation);
        await gone.ShouldBeProblemAsync(HttpStatusCode.NotFound, "not_found");
    }

    private Task<HttpResponseMessage> SaveMembersAsync(object list) =>
        api.AdminClient.PostAsJsonAsync("/print/is_union_member".ToUri(), list, Cancellation);

    private async Task<HttpResponseMessage> SaveMembersFromJsonAsync(string body)
    {
        using var content = new StringContent(body, Encoding.UTF8, "application/json");
        return await api.AdminClient.PostAsync("/print/is_union_member".ToUri(), content, Cancellation);
    }
}
