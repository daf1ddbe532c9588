<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"><w:body>
<w:tbl><w:tblPr><w:tblW w:w="9500" w:type="dxa"/><w:jc w:val="center"/><w:tblLayout w:type="fixed"/></w:tblPr>
<w:tblGrid><w:gridCol w:w="3900"/><w:gridCol w:w="5600"/></w:tblGrid>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="3900" w:type="dxa"/></w:tcPr>
<w:p><w:pPr><w:jc w:val="center"/></w:pPr>
  <w:r><w:rPr><w:sz w:val="24"/></w:rPr><w:t>{{CƠ QUAN CHỦ QUẢN}}</w:t></w:r></w:p>
<w:p><w:pPr><w:jc w:val="center"/></w:pPr>
  <w:r><w:rPr><w:b/><w:sz w:val="24"/></w:rPr><w:t>{{CƠ QUAN BAN HÀNH}}</w:t></w:r></w:p>
<w:p><w:pPr><w:pBdr><w:bottom w:val="single" w:sz="4" w:space="0" w:color="auto"/></w:pBdr>
  <w:spacing w:after="120"/><w:ind w:left="1300" w:right="1300"/><w:rPr><w:sz w:val="4"/></w:rPr></w:pPr></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="5600" w:type="dxa"/></w:tcPr>
<w:p><w:pPr><w:jc w:val="center"/></w:pPr>
  <w:r><w:rPr><w:b/><w:sz w:val="24"/></w:rPr><w:t>CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM</w:t></w:r></w:p>
<w:p><w:pPr><w:jc w:val="center"/></w:pPr>
  <w:r><w:rPr><w:b/><w:sz w:val="26"/></w:rPr><w:t>Độc lập - Tự do - Hạnh phúc</w:t></w:r></w:p>
<w:p><w:pPr><w:pBdr><w:bottom w:val="single" w:sz="4" w:space="0" w:color="auto"/></w:pBdr>
  <w:spacing w:after="120"/><w:ind w:left="1120" w:right="1120"/><w:rPr><w:sz w:val="4"/></w:rPr></w:pPr></w:p>
</w:tc>
</w:tr>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="3900" w:type="dxa"/></w:tcPr>
<w:p><w:pPr><w:jc w:val="center"/></w:pPr>
  <w:r><w:rPr><w:sz w:val="26"/></w:rPr><w:t>Số: {{số}}</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="5600" w:type="dxa"/></w:tcPr>
<w:p><w:pPr><w:jc w:val="center"/></w:pPr>
  <w:r><w:rPr><w:i/><w:sz w:val="26"/></w:rPr><w:t>{{địa danh}}, {{ngày ký}}</w:t></w:r></w:p>
</w:tc>
</w:tr>
</w:tbl>
<w:p><w:pPr><w:spacing w:before="400"/><w:jc w:val="center"/></w:pPr>
  <w:r><w:rPr><w:b/><w:sz w:val="28"/></w:rPr><w:t>THÔNG BÁO</w:t></w:r></w:p>
<w:p><w:pPr><w:jc w:val="center"/></w:pPr>
  <w:r><w:rPr><w:b/><w:sz w:val="26"/></w:rPr><w:t>Về việc không chấp thuận hồ sơ {{mã hồ sơ}}</w:t></w:r></w:p>
<w:p><w:pPr><w:pBdr><w:bottom w:val="single" w:sz="4" w:space="0" w:color="auto"/></w:pBdr>
  <w:spacing w:after="120"/><w:ind w:left="3600" w:right="3600"/><w:rPr><w:sz w:val="4"/></w:rPr></w:pPr></w:p>
<w:p><w:pPr><w:spacing w:before="120" w:after="120"/><w:jc w:val="center"/></w:pPr>
  <w:r><w:rPr><w:sz w:val="26"/></w:rPr><w:t>Kính gửi: {{họ tên}}</w:t></w:r></w:p>
<w:p><w:pPr><w:spacing w:before="120"/><w:ind w:firstLine="567"/><w:jc w:val="both"/></w:pPr>
  <w:r><w:rPr><w:i/><w:sz w:val="26"/></w:rPr><w:t>{{căn cứ}}</w:t></w:r></w:p>
<w:p><w:pPr><w:spacing w:before="120"/><w:ind w:firstLine="567"/><w:jc w:val="both"/></w:pPr>
  <w:r><w:rPr><w:sz w:val="26"/></w:rPr><w:t>{{hồ sơ}}</w:t></w:r></w:p>
<w:p><w:pPr><w:spacing w:before="120"/><w:ind w:firstLine="567"/><w:jc w:val="both"/></w:pPr>
  <w:r><w:rPr><w:b/><w:sz w:val="26"/></w:rPr><w:t>{{lý do}}</w:t></w:r></w:p>
<w:p><w:pPr><w:spacing w:before="120"/><w:ind w:firstLine="567"/><w:jc w:val="both"/></w:pPr>
  <w:r><w:rPr><w:sz w:val="26"/></w:rPr><w:t>{{khiếu nại}}</w:t></w:r></w:p>
<w:p/>
<w:tbl><w:tblPr><w:tblW w:w="9070" w:type="dxa"/><w:jc w:val="center"/><w:tblLayout w:type="fixed"/></w:tblPr>
<w:tblGrid><w:gridCol w:w="4500"/><w:gridCol w:w="4570"/></w:tblGrid>
<w:tr><w:trPr><w:cantSplit/></w:trPr>
<w:tc><w:tcPr><w:tcW w:w="4500" w:type="dxa"/></w:tcPr>
<w:p><w:pPr></w:pPr>
  <w:r><w:rPr><w:b/><w:i/><w:sz w:val="24"/></w:rPr><w:t>Nơi nhận:</w:t></w:r></w:p>
<w:p><w:pPr></w:pPr>
  <w:r><w:rPr><w:sz w:val="22"/></w:rPr><w:t>- Như trên;</w:t></w:r></w:p>
<w:p><w:pPr></w:pPr>
  <w:r><w:rPr><w:sz w:val="22"/></w:rPr><w:t>- Lưu: VT, hồ sơ {{mã hồ sơ}}.</w:t></w:r></w:p>
</w:tc>
<w:tc><w:tcPr><w:tcW w:w="4570" w:type="dxa"/></w:tcPr>
<w:p><w:pPr><w:jc w:val="center"/></w:pPr>
  <w:r><w:rPr><w:b/><w:sz w:val="26"/></w:rPr><w:t>{{CHỨC VỤ}}</w:t></w:r></w:p>
<w:p><w:pPr><w:spacing w:before="1900"/><w:jc w:val="center"/></w:pPr>
  <w:r><w:rPr><w:b/><w:sz w:val="26"/></w:rPr><w:t>{{người ký}}</w:t></w:r></w:p>
</w:tc>
</w:tr>
</w:tbl>
<w:p/>
<w:sectPr><w:pgSz w:w="11906" w:h="16838"/>
<w:pgMar w:top="1134" w:right="1134" w:bottom="1134" w:left="1701" w:header="567" w:footer="567" w:gutter="0"/>
</w:sectPr></w:body></w:document>
